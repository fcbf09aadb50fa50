/** UI strings for Home. */
import { count, pluralize } from '../../../lib/format'

export const homeTexts = {
  affected: (names: string[]) => `Also affected: ${names.join(', ')}`,
  installFirst: 'Install the first one from the catalogue.',
  nothingToDo: 'No action needed',
  toDo: (needs: number) => `${count(needs, 'item')} ${pluralize(needs, 'needs', 'need')} attention`,
  allHealthy: (all: number) => pluralize(all, 'Your service is healthy.', `All ${all} services are healthy.`),
  someHealthy: (healthy: number, all: number) =>
    `${healthy} of ${count(all, 'service')} ${pluralize(all === 1 ? 1 : healthy, 'is', 'are')} healthy.`,
  urgentFirst: 'The most urgent comes first.',
  stepsDone: (done: number, all: number) => `${done} of ${all} done`,
  firstCluster: 'Where should your services run?',
}
