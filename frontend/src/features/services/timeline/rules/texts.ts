/** UI strings for the timeline. */
import { formatList } from '../../../../lib/format'

export const timelineTexts = {
  times: (times: number) => `${times} times`,
  lasted: (length: string) => `for ${length}`,
  within: (length: string) => `within ${length}`,
  by: (person: string) => `by ${person}`,
  empty: 'Nothing happened in this time range',
  cut: (kinds: string[]) =>
    `Not all entries are shown: ${formatList(kinds)}. Only the newest are listed; choose a shorter range.`,
  kept: (operations: string, events: string) =>
    `Retention: ${operations} for operations; ${events} for health, alerts, failovers, cluster events and restarts. ` +
    'Clusters keep their events for only an hour.',
  notCounted: 'Hatching in the Logs lane: line counts are unavailable.',
  wrongOrder: 'The start must be before the end and in the past.',
  zone: (zone: string) => `Times in ${zone}.`,
}
