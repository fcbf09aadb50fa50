/** Audit entries as lines, grouped by day. */
import type { AuditEntry } from '../../../api/types'
import type { IconName } from '../../../components/icon'
import { sentenceOf } from './sentences'
import { activityTexts } from './texts'

/** The actor's email address, or the name of the portal for its own actions. */
export function actorName(entry: Pick<AuditEntry, 'actor'>): string {
  return entry.actor?.email ?? 'Anywhere'
}

/** Consecutive identical entries collapse into one line, represented by the newest. */
export interface ActivityLine {
  entry: AuditEntry
  times: number
  /** The time of the first entry. */
  since: string
  /** Null when the previous line has the same day and actor. */
  actor: string | null
}
export interface ActivityDay {
  key: string
  lines: ActivityLine[]
}

const what = (entry: AuditEntry) =>
  JSON.stringify([actorName(entry), entry.subject, sentenceOf(entry), operationOf(entry.detail)])

/** Groups entries, newest first, into lines by local day. */
export function byDay(entries: AuditEntry[]): ActivityDay[] {
  const days: ActivityDay[] = []
  let above: AuditEntry | undefined
  for (const entry of entries) {
    const key = new Date(entry.at).toDateString()
    if (days.at(-1)?.key !== key) {
      days.push({ key, lines: [] })
      above = undefined
    }
    const lines = days.at(-1)?.lines ?? []
    const last = lines.at(-1)
    if (last && above && what(above) === what(entry)) {
      last.times += 1
      last.since = entry.at
    } else
      lines.push({
        entry,
        times: 1,
        since: entry.at,
        actor: above && actorName(above) === actorName(entry) ? null : actorName(entry),
      })
    above = entry
  }
  return days
}

const day = 86_400_000

/** "Today", "Yesterday", else the date. */
export function dayTitle(key: string, now: number): string {
  if (key === new Date(now).toDateString()) return activityTexts.today
  if (key === new Date(now - day).toDateString()) return activityTexts.yesterday
  return new Date(key).toLocaleDateString('en-GB', { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' })
}

const icons: [RegExp, IconName][] = [
  [/install$/, 'plus'],
  [/uninstall|remove|revoke|delete/, 'trash'],
  [/scale/, 'scale'],
  [/rollback|retry|refresh/, 'restart'],
  [/reveal|credential|token/, 'key'],
  [/cluster/, 'cluster'],
  [/member|team|account|session|password/, 'user'],
  [/change|rename/, 'edit'],
]

/** The icon for an action. */
export function actionIcon(action: string): IconName {
  if (action.includes('uninstall')) return 'trash'
  return icons.find(([pattern]) => pattern.test(action))?.[1] ?? 'clock'
}

const uuid = /^[0-9a-f]{8}-[0-9a-f-]{27}$/

/** The operation that an entry started; null if none. */
export function operationOf(detail: unknown): string | null {
  if (typeof detail !== 'object' || detail === null || !('operation' in detail)) return null
  return typeof detail.operation === 'string' && uuid.test(detail.operation) ? detail.operation : null
}
