/** The cluster of the current page, for its tabs. */
import { useSuspenseQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import type { Cluster } from '../../api/types'
import { clusterQuery } from '../../lib/subjects'

/** The page around the tabs has loaded it, and keeps it current. */
export function useCluster(): { org: string; cluster: Cluster } {
  const { org, id } = useParams({ from: '/app/o/$org/clusters/$id' })
  return { org, cluster: useSuspenseQuery({ ...clusterQuery(id), refetchOnMount: false }).data }
}
