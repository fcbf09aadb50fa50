/** What the head of Home says. */
import type { Overview } from '../../../api/types'
import { count } from '../../../lib/format'

/** The number of things that need a person is the title. */
export function homeTitle(overview: Pick<Overview, 'needs_attention' | 'counts'>): { title: string; lead: string } {
  const needs = overview.needs_attention.length
  const all = Object.values(overview.counts).reduce((sum, n) => sum + n, 0)
  const isAllHealthy = overview.counts.healthy === all
  const fineTitle = isAllHealthy ? 'Everything is running' : 'Nothing needs attention'
  const title = needs === 0 ? fineTitle : `${count(needs, 'item')} ${needs === 1 ? 'needs' : 'need'} attention`
  if (all === 0)
    return needs === 0
      ? { title: 'No services yet', lead: 'Install the first one from the catalogue.' }
      : { title, lead: 'No services yet.' }
  if (isAllHealthy) return { title, lead: all === 1 ? 'Your service is healthy.' : `All ${all} services are healthy.` }
  const lead =
    `${overview.counts.healthy} of ${count(all, 'service')} ` +
    `${overview.counts.healthy === 1 ? 'is' : 'are'} healthy.`
  return { title, lead: needs ? `${lead} The most urgent comes first.` : lead }
}
