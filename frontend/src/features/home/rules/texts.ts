/** The sentences of Home. */
import { count } from '../../../lib/format'

export const homeTexts = {
  noServices: 'No services yet',
  installFirst: 'Install the first one from the catalogue.',
  allRunning: 'Everything is running',
  nothingToDo: 'Nothing needs attention',
  toDo: (needs: number) => `${count(needs, 'item')} ${needs === 1 ? 'needs' : 'need'} attention`,
  allHealthy: (all: number) => (all === 1 ? 'Your service is healthy.' : `All ${all} services are healthy.`),
  someHealthy: (healthy: number, all: number) =>
    `${healthy} of ${count(all, 'service')} ${healthy === 1 ? 'is' : 'are'} healthy.`,
  urgentFirst: 'The most urgent comes first.',
}
