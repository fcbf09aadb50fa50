/** The form of upkeep: whether and when a procedure of the package runs by itself. */
import type { ReactElement } from 'react'
import type { Values } from '../../../api/types'
import { type FieldsProps, type PolicyForm, SpecSelect } from './form-parts'
import { Times } from './schedule-form'

const proceduresOf = (options: Values) => options.procedures as { name: string; summary: string; cron: string }[]

function Fields(props: FieldsProps): ReactElement {
  const { options, spec, set } = props
  const procedure = proceduresOf(options).find(({ name }) => name === spec.procedure)
  const changes: Record<string, Values> = {
    default: { enabled: true, cron: null, time_zone: 'UTC' },
    custom: { enabled: true, cron: spec.cron ?? procedure?.cron ?? null },
    off: { enabled: false },
  }
  const whileOn = spec.cron === null ? 'default' : 'custom'
  const mode = spec.enabled ? whileOn : 'off'
  return (
    <>
      <p className="dim">{procedure?.summary}</p>
      <SpecSelect
        {...props}
        name="mode"
        label="Schedule"
        spec={{ mode }}
        set={(chosen) => set(changes[String(chosen.mode)] ?? {})}
        choices={[
          ['default', 'The package’s default'],
          ['custom', 'Custom'],
          ['off', 'Off'],
        ]}
      />
      {mode === 'custom' && <Times {...props} />}
    </>
  )
}

export const upkeepForm: PolicyForm = {
  kind: 'upkeep',
  title: 'Scheduled maintenance',
  purpose: 'Runs the package’s regular maintenance.',
  add: 'Add scheduled maintenance',
  isPermanent: true,
  initial: (_, options) => ({
    procedure: proceduresOf(options)[0]?.name ?? '',
    enabled: true,
    cron: null,
    time_zone: 'UTC',
  }),
  Fields,
}
