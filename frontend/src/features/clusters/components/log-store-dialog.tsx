/** The URL of the log store that keeps a cluster's older logs. */
import type { ReactElement } from 'react'
import type { Cluster } from '../../../api/types'
import { TextDialog } from './text-dialog'

export function LogStoreDialog({ cluster, onClose }: { cluster: Cluster; onClose: () => void }): ReactElement {
  return (
    <TextDialog
      title={`Log store of ${cluster.name}`}
      label="Address"
      help={
        'The logs of services here link to it. Placeholders: {namespace}, {service}, ' +
        '{pod}, {container}, {from}, {to}, and {from_ms}, {to_ms} for milliseconds.'
      }
      placeholder="https://logs.example.org/search?namespace={namespace}&pod={pod}&from={from}&to={to}"
      verb="Save"
      field="log_link"
      cluster={cluster}
      onClose={onClose}
    />
  )
}
