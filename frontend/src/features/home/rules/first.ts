/** Whether somebody is new here, and the text shown for a cluster beside its services. */
import type { ServiceTotals } from '../../../api/types'

/** True while nothing is installed and no cluster is connected; one that could not be connected is none. */
export function isNew({ clusters, packages }: Pick<ServiceTotals, 'clusters' | 'packages'>): boolean {
  return packages.length === 0 && clusters.every((cluster) => cluster.state === 'failed')
}

/** What is wrong with a cluster itself; undefined when nothing is. */
export function clusterNote({
  state,
  reachable,
}: Pick<ServiceTotals['clusters'][number], 'state' | 'reachable'>): string | undefined {
  if (state === 'failed') return 'could not be connected'
  if (state === 'registering') return 'is being connected'
  if (state === 'removing') return 'is being removed'
  return reachable === false ? 'is unreachable' : undefined
}
