/** The heading of Home. */

import type { Overview } from '../../../api/types'
import { sharedTexts } from '../../../lib/texts'
import { homeTexts } from './texts'

/** The title is the number of items that need attention. */
export function homeTitle(overview: Pick<Overview, 'needs_attention' | 'counts'>): { title: string; lead: string } {
  const needs = overview.needs_attention.length
  const all = Object.values(overview.counts).reduce((sum, n) => sum + n, 0)
  const isAllHealthy = overview.counts.healthy === all
  const fineTitle = isAllHealthy ? sharedTexts.allRunning : homeTexts.nothingToDo
  const title = needs === 0 ? fineTitle : homeTexts.toDo(needs)
  if (all === 0)
    return needs === 0
      ? { title: sharedTexts.noServices, lead: homeTexts.installFirst }
      : { title, lead: `${sharedTexts.noServices}.` }
  if (isAllHealthy) return { title, lead: homeTexts.allHealthy(all) }
  const lead = homeTexts.someHealthy(overview.counts.healthy, all)
  return { title, lead: needs ? `${lead} ${homeTexts.urgentFirst}` : lead }
}
