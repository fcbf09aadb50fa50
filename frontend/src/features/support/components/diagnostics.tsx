/** The pods, events and log lines of a customer's service, as its provider sees them. */
import type { ReactElement } from 'react'
import type { LogLine, ShownService } from '../../../api/types'
import { CodeBlock } from '../../../components/code-block'
import { Instant, TextWithTimes } from '../../../components/time'
import { kindLabel } from '../../../lib/operations'

const SHOWN_EVENTS = 50

export function PodTable({ workloads }: Pick<ShownService['objects'], 'workloads'>): ReactElement {
  const pods = workloads.flatMap((workload) => workload.pods)
  if (pods.length === 0) return <p className="pad dim">It has no pods.</p>
  return (
    <table className="flat">
      <thead>
        <tr>
          <th>Pod</th>
          <th>State</th>
          <th className="right">Restarts</th>
        </tr>
      </thead>
      <tbody>
        {pods.map((pod) => (
          <tr key={pod.name}>
            <td className="break">{pod.name}</td>
            <td data-l="State" className="break">
              {pod.ready ? 'Ready' : pod.reason || `${pod.phase}, not ready`}{' '}
              <span className="small dim">{pod.message}</span>
            </td>
            <td data-l="Restarts" className="right num">
              {pod.restarts}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

export function EventTable({ events }: Pick<ShownService, 'events'>): ReactElement {
  if (events.length === 0) return <p className="pad dim">No recent events.</p>
  return (
    <table className="flat">
      <thead>
        <tr>
          <th>When</th>
          <th>What</th>
          <th>Message</th>
        </tr>
      </thead>
      <tbody>
        {events.slice(0, SHOWN_EVENTS).map((event, place) => (
          <tr key={place}>
            <td className="nowrap">
              <Instant at={event.at} />
            </td>
            <td data-l="What">{event.kind === 'operation' ? kindLabel(event.reason) : event.reason}</td>
            <td data-l="Message" className="break">
              <TextWithTimes text={event.message} /> <span className="small dim">{event.object}</span>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

export function LogLines({ lines }: { lines: LogLine[] }): ReactElement {
  const text = lines.map((line) => `${line.time} ${line.pod} ${line.text}`).join('\n')
  return <CodeBlock label="Log lines" text={text || 'There are no lines.'} />
}
