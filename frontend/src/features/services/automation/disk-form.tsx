/** The form of disk growth: which volumes, when, and how far. */
import type { ReactElement } from 'react'
import type { Values } from '../../../api/types'
import { Field } from '../../../components/field'
import { type FieldsProps, type PolicyForm, SpecNumber, SpecSelect } from './form-parts'

const volumesOf = (options: Values) => options.volumes as { path: string; size: string }[]

function Fields(props: FieldsProps): ReactElement {
  const { options, spec, set, errors } = props
  return (
    <>
      <SpecSelect
        {...props}
        name="path"
        label="Volumes"
        choices={volumesOf(options).map(({ path, size }) => [path, `${path}: ${size}`])}
      />
      <SpecNumber {...props} name="percent" label="Grow at" help="Percent full." />
      <Field
        label="Limit"
        required
        value={String(spec.limit)}
        help="Such as 100Gi. A volume never shrinks."
        errors={errors['spec.limit']}
        onChange={({ target }) => set({ limit: target.value })}
      />
    </>
  )
}

export const diskForm: PolicyForm = {
  kind: 'disk',
  title: 'Storage autoscaling',
  purpose: 'Expand volumes before they are full, up to a limit.',
  add: 'Add storage autoscaling',
  initial: (_, options) => {
    const { path = '', size = '' } = volumesOf(options)[0] ?? {}
    const [, number, unit] = /^(\d+)([GT]i)$/.exec(size) ?? []
    return { path, percent: 85, limit: number ? `${Number(number) * 4}${unit}` : '10Gi' }
  },
  Fields,
}
