/** Names and texts of a log for people. */

import type { LogContainer } from '../../../../api/types'
import { clock, moment } from '../../../../lib/format'
import type { LogRow, LogSource } from './buffer'

/** "orders-broker-1" of the service orders is "broker-1"; a name that would be a number alone stays. */
export function shortPod(pod: string, service: string): string {
  const rest = pod.startsWith(`${service}-`) ? pod.slice(service.length + 1) : pod
  return /^\d/.test(rest) ? pod : rest
}

/** The pod, with the container where the pods have several. */
export function sourceName(
  source: Pick<LogSource, 'pod' | 'container'>,
  service: string,
  hasContainers: boolean,
): string {
  const pod = shortPod(source.pod, service)
  return hasContainers ? `${pod}/${source.container}` : pod
}

/** "14:02:09.123" today, with the day before. */
export function lineTime(time: string, now: number): string {
  if (time === '') return ''
  const thousandths = /\.(\d{3})/.exec(time)?.[1] ?? '000'
  const exact = `${clock(time)}.${thousandths}`
  return new Date(time).toDateString() === new Date(now).toDateString() ? exact : `${moment(time, now)} ${exact}`
}

/** The lines as a text: time, pod and container, what was written. */
export function asText(rows: readonly LogRow[]): string {
  return rows
    .map(({ time, source, text }) => (source ? `${time} ${source.pod}/${source.container} ${text}\n` : `[${text}]\n`))
    .join('')
}

/** Why there is nothing to read yet, in the order of what helps most. */
export function emptyTexts(containers: readonly LogContainer[]): { title: string; text: string } {
  const [first] = containers
  if (!first)
    return {
      title: 'Nothing has started yet',
      text: 'The log appears here as soon as a container of this service runs.',
    }
  if (containers.every((one) => one.state === 'waiting')) {
    const title = containers.length === 1 ? 'The container has not started yet' : 'No container has started yet'
    return { title, text: first.message || 'Its log appears here as soon as it runs.' }
  }
  return {
    title: 'No lines yet',
    text:
      containers.find((one) => one.message)?.message ?? 'What runs has written nothing so far. New lines appear here.',
  }
}
