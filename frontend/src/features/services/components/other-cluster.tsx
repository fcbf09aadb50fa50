/** The choice of a connected cluster that does not have the service. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, useId, useState } from 'react'
import { QueryView, Skeleton } from '../../../components/states'
import { clustersQuery } from '../../../lib/subjects'

export function useOtherCluster(org: string, taken: string[]): { cluster: string | undefined; field: ReactElement } {
  const query = useQuery(clustersQuery(org))
  const free = query.data?.results.filter(({ id, state }) => state === 'registered' && !taken.includes(id)) ?? []
  const [chosen, setChosen] = useState<string>()
  const cluster = chosen ?? free[0]?.id
  const select = useId()
  const field = (
    <QueryView query={query} what="the clusters" skeleton={<Skeleton height="4rem" />}>
      {() =>
        cluster ? (
          <div className="field gap-top">
            <label htmlFor={select}>Cluster</label>
            <select id={select} className="in" value={cluster} onChange={({ target }) => setChosen(target.value)}>
              {free.map(({ id, name }) => (
                <option key={id} value={id}>
                  {name}
                </option>
              ))}
            </select>
          </div>
        ) : (
          <p className="dim gap-top">
            There is no other cluster.{' '}
            <Link to="/o/$org/clusters/new" params={{ org }}>
              Connect a cluster
            </Link>
          </p>
        )
      }
    </QueryView>
  )
  return { cluster, field }
}
