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
    `Operations are kept ${operations}; health, alerts, cluster events and restarts ${events}, ` +
    'longer than the hour that clusters keep their events.',
  notCounted: 'Hatched beside Logs: no lines in this time range could be counted.',
  wrongOrder: 'The start must be before the end and in the past.',
  zone: (zone: string) => `Times in ${zone}.`,
}
