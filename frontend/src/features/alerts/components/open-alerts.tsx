/** Open alerts by severity; new ones do not shift the row under the pointer. */
import type { ReactElement, ReactNode } from 'react'
import type { Alert } from '../../../api/types'
import { Button } from '../../../components/button'
import { useStableOrder } from '../../../components/stable-order'
import { count } from '../../../lib/format'
import { severityLabels } from '../../../lib/severities'
import { bySeverity } from '../rules/alert'
import { AlertRow } from './alert-row'

export function OpenAlerts({
  org,
  alerts,
  mayAct,
  more,
}: {
  org: string
  alerts: Alert[]
  mayAct: boolean
  more: ReactNode
}): ReactElement {
  const order = useStableOrder(alerts, (alert) => alert.id)
  return (
    <div className="stack" {...order.watch}>
      {order.waiting > 0 && (
        <Button small variant="quiet" onClick={order.show}>
          {count(order.waiting, 'change')}, show
        </Button>
      )}
      {bySeverity(order.items).map((group) => (
        <section className="card" key={group.severity} aria-labelledby={`alerts-${group.severity}`}>
          <header>
            <h2 id={`alerts-${group.severity}`}>{severityLabels[group.severity]}</h2>
            <span className="faint small num">{count(group.alerts.length, 'alert')}</span>
          </header>
          <ul>
            {group.alerts.map((alert) => (
              <AlertRow key={alert.id} alert={alert} org={org} mayAct={mayAct} />
            ))}
          </ul>
        </section>
      ))}
      {more}
    </div>
  )
}
