/** Display names and UI strings for logs. */

import type { LogContainer } from '../../../../api/types'
import { clock, moment, pluralize } from '../../../../lib/format'

export const logTexts = {
  nothingStarted: 'Nothing has started yet',
  notStarted: 'The container has not started yet',
  noLines: 'No lines yet',
  skipped: (skipped: number) =>
    `${skipped.toLocaleString('en-GB')} ${pluralize(skipped, 'line', 'lines')} skipped here: ` +
    'the log was written faster than it can be sent.',
  rotated: (gaps: string[]) => `Lines of ${gaps.join(', ')} may be missing here: the node rotated the log.`,
  live: 'Live',
  paused: 'Paused',
  notLive: 'Not live',
  retrying: 'Not live, retrying',
  complete: 'Complete',
  connecting: 'Connecting',
  toNewest: 'Jump to newest',
  newLines: (lines: number, figure: string, orMore = false) =>
    `${figure}${orMore ? ' or more' : ''} new ${pluralize(lines, 'line', 'lines')} – jump to newest`,
  matches: (matches: number) => pluralize(matches, 'match', 'matches'),
}

/** "orders-broker-1" of the service orders is "broker-1"; a name that would be only a number is unchanged. */
export function shortPod(pod: string, service: string): string {
  const rest = pod.startsWith(`${service}-`) ? pod.slice(service.length + 1) : pod
  return /^\d/.test(rest) ? pod : rest
}

const longestName = 20

/** Truncates long names in the middle, since pods of one Job differ at the end. */
function shortened(name: string): string {
  return name.length > longestName ? `${name.slice(0, longestName - 7)}…${name.slice(-6)}` : name
}

/** A line's source label: the pod name, plus the container name if the pods have several containers. */
export function sourceName(
  source: Pick<LogContainer, 'pod' | 'container'>,
  service: string,
  hasContainers: boolean,
): string {
  const pod = shortened(shortPod(source.pod, service))
  return hasContainers ? `${pod}/${source.container}` : pod
}

/** "14:02:09.123" today; prefixed with the date on other days. */
export function lineTime(time: string, now: number): string {
  if (time === '') return ''
  const thousandths = /\.(\d{3})/.exec(time)?.[1] ?? '000'
  const exact = `${clock(time)}.${thousandths}`
  return new Date(time).toDateString() === new Date(now).toDateString() ? exact : `${moment(time, now)} ${exact}`
}

/** Reasons why there are no lines yet, most helpful first. */
export function emptyTexts(containers: readonly LogContainer[]): { title: string; text: string } {
  const [first] = containers
  if (!first)
    return {
      title: logTexts.nothingStarted,
      text: 'The log appears here as soon as a container of this service runs.',
    }
  if (containers.every((one) => one.state === 'waiting')) {
    const title = containers.length === 1 ? logTexts.notStarted : 'No container has started yet'
    return { title, text: first.message || 'Its log appears here as soon as it runs.' }
  }
  return {
    title: logTexts.noLines,
    text:
      containers.find((one) => one.message)?.message ??
      'The running containers have logged nothing so far. New lines appear here.',
  }
}
