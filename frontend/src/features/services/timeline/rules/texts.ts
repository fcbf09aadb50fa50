/** The sentences of the timeline. */
import { listed } from '../../../../lib/format'

export const timelineTexts = {
  times: (times: number) => `${times} times`,
  lasted: (length: string) => `for ${length}`,
  within: (length: string) => `within ${length}`,
  by: (person: string) => `by ${person}`,
  empty: 'Nothing happened in this time',
  cut: (kinds: string[]) =>
    `There is more than is shown of: ${listed(kinds)}. Only the newest are here; choose a shorter time.`,
  kept: (operations: string, events: string) =>
    `Operations are kept ${operations}; health, alerts, cluster events and restarts ${events}, ` +
    'longer than the hour that clusters keep their events.',
  notCounted: 'Hatched beside Logs: no lines of this time could be counted.',
  wrongOrder: 'The begin has to be before the end, and before now.',
  zone: (zone: string) => `Times in ${zone}.`,
}
