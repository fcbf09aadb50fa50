/** The form of healing: a mode for each playbook. */
import type { ReactElement } from 'react'
import type { Values } from '../../../api/types'
import { type FieldsProps, type PolicyForm, SpecSelect } from './form-parts'

const playbooksOf = (options: Values) =>
  options.playbooks as { name: string; title: string; modes: string[]; default: string }[]
const titles: Record<string, string> = { off: 'Off', suggest: 'Suggest', act: 'Repair automatically' }

function Fields(props: FieldsProps): ReactElement {
  return (
    <>
      {playbooksOf(props.options).map(({ name, title, modes }) => (
        <SpecSelect
          {...props}
          key={name}
          name={name}
          label={title}
          choices={modes.map((mode) => [mode, titles[mode] ?? mode])}
        />
      ))}
    </>
  )
}

export const healingForm: PolicyForm = {
  kind: 'healing',
  title: 'Healing',
  purpose: 'Deleted objects are restored, and changes by hand are reported.',
  add: 'Add healing',
  isPermanent: true,
  initial: (_, options) => Object.fromEntries(playbooksOf(options).map((one) => [one.name, one.default])),
  Fields,
}
