/** The props of every control. */
import type { Json } from '../../api/types'
import type { FormField } from '../../lib/form/fields'

export interface ControlProps {
  id: string
  field: FormField
  value: Json | undefined
  locked: boolean
  described: string
  invalid: boolean
}

export const aria = ({ described, invalid }: ControlProps) => ({
  'aria-describedby': described,
  'aria-invalid': invalid || undefined,
})

/** A value as shown in a text input. */
export const shownText = (value: Json | undefined): string =>
  value === undefined || value === null ? '' : typeof value === 'object' ? JSON.stringify(value) : String(value)

/** Moves the focus to a control once it has been drawn. */
export const focus = (id: string) => requestAnimationFrame(() => document.getElementById(id)?.focus())
