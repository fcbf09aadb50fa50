/** Resolved alerts, newest first. */
import type { ReactElement, ReactNode } from 'react'
import type { Alert } from '../../../api/types'
import { Duration, Moment, TextWithTimes } from '../../../components/time'
import { severityLabels } from '../../../lib/severities'
import { Subject } from './subject'

export function ResolvedAlerts({ org, alerts, more }: { org: string; alerts: Alert[]; more: ReactNode }): ReactElement {
  return (
    <section className="card" aria-labelledby="resolved-head">
      <header>
        <h2 id="resolved-head">Resolved</h2>
      </header>
      <table className="flat">
        <thead>
          <tr>
            <th>Alert</th>
            <th>Severity</th>
            <th>Started</th>
            <th>Duration</th>
          </tr>
        </thead>
        <tbody>
          {alerts.map((alert) => (
            <tr key={alert.id}>
              <td className="break">
                <b>{alert.title}</b>
                <span className="faint small">
                  <Subject alert={alert} org={org} />
                </span>
                {alert.detail && alert.detail !== alert.title && (
                  <div className="small dim">
                    <TextWithTimes text={alert.detail} />
                  </div>
                )}
              </td>
              <td data-l="Severity">{severityLabels[alert.severity]}</td>
              <td data-l="Started">
                <Moment at={alert.started_at} />
              </td>
              <td data-l="Duration">
                <Duration from={alert.started_at} to={alert.resolved_at} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {more && <div className="pad">{more}</div>}
    </section>
  )
}
