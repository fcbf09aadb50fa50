/** One history of a service's builds and revisions, newest first. */
import type { Deployment, Revision } from '../../../../api/types'
import { kindLabel } from '../../../../lib/operations'

/** A revision, the build that it applied, or both. */
export interface HistoryEntry {
  key: string
  at: string
  title: string
  state: Deployment['state']
  by: string
  revision?: Revision
  build?: Deployment
}

/** The pages of a list that have been loaded. */
interface Loaded<T> {
  rows: T[]
  hasMore: boolean
}

const named = 3

function changeTitle({ changed, summary, kind }: Revision): string {
  if (summary !== 'Change values' || changed.length === 0) return summary || kindLabel(kind)
  const names = [...new Set(changed.map((path) => path.replace(/^(env|secrets)\./, '')))]
  return `Change ${names.slice(0, named).join(', ')}${names.length > named ? ` and ${names.length - named} more` : ''}`
}

const buildTitle = ({ number, message }: Deployment): string => `#${number} ${message || 'Build'}`
const builtBy = ({ trigger, requested_by }: Deployment): string =>
  trigger === 'webhook' || trigger === 'poll' ? 'a push' : (requested_by ?? 'Anywhere')

export function historyOf(revisions: Loaded<Revision>, builds: Loaded<Deployment>): HistoryEntry[] {
  // After a failed start no revision is current, and the last one that worked still serves.
  const live = revisions.rows.find((one) => one.status !== 'failed')
  const applied = revisions.rows.map((revision): HistoryEntry => {
    const build = builds.rows.find((one) => one.operation !== null && one.operation === revision.operation_id)
    return {
      key: build?.id ?? String(revision.revision),
      at: revision.at,
      title: build && revision.kind !== 'rollback' ? buildTitle(build) : changeTitle(revision),
      state: revision === live ? 'live' : revision.status === 'failed' ? 'failed' : 'superseded',
      by: build ? builtBy(build) : (revision.by ?? 'Anywhere'),
      revision,
      build,
    }
  })
  const others = builds.rows
    .filter((build) => !applied.some((entry) => entry.build === build))
    .map((build): HistoryEntry => {
      const state = build.state === 'live' && live ? 'superseded' : build.state
      return { key: build.id, at: build.created_at, title: buildTitle(build), state, by: builtBy(build), build }
    })
  // Before the end of a list that has further pages, its entries would be missing.
  const ends = [revisions.hasMore && revisions.rows.at(-1)?.at, builds.hasMore && builds.rows.at(-1)?.created_at]
  const since = Math.max(...ends.map((at) => (at ? Date.parse(at) : 0)))
  return [...applied, ...others]
    .filter(({ at }) => Date.parse(at) >= since)
    .sort((a, b) => Date.parse(b.at) - Date.parse(a.at))
}
