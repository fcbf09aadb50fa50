/** What a kind of policy gives the page, and the controls that the kinds share. */
import { type ReactElement, useId } from 'react'
import type { Service, Values } from '../../../api/types'
import { Field } from '../../../components/field'

export interface FieldsProps {
  service: Service
  /** The choices that the API offers for this kind. */
  options: Values
  spec: Values
  set: (change: Values) => void
  errors: Record<string, string[]>
}

export interface PolicyForm {
  kind: string
  title: string
  /** Shown while the service has no policy of this kind. */
  purpose: string
  add: string
  /** A service has it from the start, and it cannot be removed. */
  isPermanent?: boolean
  initial: (service: Service, options: Values) => Values
  /** A name and a sentence for a spec, in place of the API's summary. */
  describe?: (spec: Values, options: Values) => { title: string; text: string } | undefined
  Fields: (props: FieldsProps) => ReactElement
}

type Named = FieldsProps & { name: string; label: string }

export function SpecSelect({
  name,
  label,
  choices,
  spec,
  set,
  errors,
}: Named & { choices: [value: string, title: string][] }): ReactElement {
  const id = useId()
  const error = errors[`spec.${name}`]?.join(' ')
  return (
    <div className={`field${error ? ' err' : ''}`}>
      <label htmlFor={id}>{label}</label>
      <select
        id={id}
        className="in"
        value={String(spec[name])}
        aria-invalid={Boolean(error) || undefined}
        aria-describedby={`${id}-help`}
        onChange={(event) => set({ [name]: event.target.value })}
      >
        {choices.map(([value, title]) => (
          <option key={value} value={value}>
            {title}
          </option>
        ))}
      </select>
      <span className="help" id={`${id}-help`}>
        {error}
      </span>
    </div>
  )
}

export function SpecNumber({ name, label, help, spec, set, errors }: Named & { help?: string }): ReactElement {
  return (
    <Field
      label={label}
      help={help}
      type="number"
      min={0}
      step="any"
      required
      value={String(spec[name] ?? '')}
      errors={errors[`spec.${name}`]}
      onChange={({ target }) => set({ [name]: target.value === '' ? null : Number(target.value) })}
    />
  )
}
