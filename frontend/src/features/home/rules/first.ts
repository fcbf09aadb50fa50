/** First-run detection, and the text shown for a cluster beside its services. */
import type { ServiceTotals } from '../../../api/types'

/** True while nothing is installed and no cluster is connected; failed connections do not count. */
export function isNew({ clusters, packages }: Pick<ServiceTotals, 'clusters' | 'packages'>): boolean {
  return packages.length === 0 && clusters.every((cluster) => cluster.state === 'failed')
}

/** The cluster's own problem; undefined if none. */
export function clusterNote({
  state,
  reachable,
}: Pick<ServiceTotals['clusters'][number], 'state' | 'reachable'>): string | undefined {
  if (state === 'failed') return 'could not be connected'
  if (state === 'registering') return 'is being connected'
  if (state === 'removing') return 'is being removed'
  return reachable === false ? 'is unreachable' : undefined
}
