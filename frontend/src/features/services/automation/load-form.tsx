/** The form of scaling by load: bounds, metric and target. */
import type { ReactElement } from 'react'
import type { Values } from '../../../api/types'
import { type FieldsProps, type PolicyForm, SpecNumber, SpecSelect } from './form-parts'

const partsOf = (options: Values) => options.components as { component: string; is_interchangeable: boolean }[]

function Fields(props: FieldsProps): ReactElement {
  const { service, options, spec } = props
  const parts = partsOf(options)
  const titleOf = (name: string) => service.scaling.find(({ component }) => component === name)?.title ?? name
  const isResource = spec.metric === 'cpu' || spec.metric === 'memory'
  return (
    <>
      <SpecSelect
        {...props}
        name="component"
        label="Component"
        choices={parts.map(({ component }) => [component, titleOf(component)])}
      />
      {parts.some((part) => part.component === spec.component && !part.is_interchangeable) && (
        <p className="small dim">
          These replicas hold data: each step copies or moves it, and a replica that leaves may lose its volume.
        </p>
      )}
      <SpecNumber {...props} name="minimum" label="Minimum" />
      <SpecNumber {...props} name="maximum" label="Maximum" />
      <SpecSelect
        {...props}
        name="metric"
        label="Metric"
        choices={(options.metrics as { id: string; title: string }[]).map(({ id, title }) => [id, title])}
      />
      <SpecNumber
        {...props}
        name="target"
        label="Target"
        help={isResource ? 'As a percentage of a replica’s resource request.' : 'The load that one replica can handle.'}
      />
      <SpecNumber {...props} name="down_after_minutes" label="Scale down after" help="Minutes of lower load." />
    </>
  )
}

export const loadForm: PolicyForm = {
  kind: 'load',
  title: 'Autoscaling',
  purpose: 'Add replicas when the load rises, and remove them when it falls.',
  add: 'Add autoscaling',
  initial: (service, options) => {
    const component = partsOf(options)[0]?.component ?? ''
    const part = service.scaling.find((one) => one.component === component)
    const minimum = Math.max(part?.replicas ?? 1, 1)
    const maximum = Math.min(minimum + 2, part?.maximum ?? Number.POSITIVE_INFINITY)
    return { component, minimum, maximum, metric: 'cpu', target: 70, down_after_minutes: 10 }
  },
  Fields,
}
