/** Chooses the cluster for a further copy of a service. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { ConfirmDialog } from '../../../components/dialog'
import { QueryView, Skeleton } from '../../../components/states'
import { useFollow } from '../../../lib/follow'
import { clustersQuery } from '../../../lib/subjects'
import { useAddCopy } from '../api/copies'
import { useService } from '../use-service'

export function AddCopyDialog({ taken, onClose }: { taken: string[]; onClose: () => void }): ReactElement {
  const { service, org } = useService()
  const query = useQuery(clustersQuery(org))
  const free = query.data?.results.filter(({ id, state }) => state === 'registered' && !taken.includes(id)) ?? []
  const [chosen, setChosen] = useState<string>()
  const cluster = chosen ?? free[0]?.id
  const add = useAddCopy(service.id)
  const follow = useFollow(org)
  return (
    <ConfirmDialog
      title={`Run ${service.name} on another cluster`}
      opened
      onClose={onClose}
      verb="Install"
      disabled={!cluster}
      busy={add.isPending}
      problem={add.error}
      onConfirm={() => cluster && follow(add.mutateAsync(cluster))}
    >
      <p>It gets the version, values and secrets that it has on {service.cluster.name}. Policies are not copied.</p>
      <QueryView query={query} what="the clusters" skeleton={<Skeleton height="4rem" />}>
        {() =>
          cluster ? (
            <div className="field gap-top">
              <label htmlFor="copy-cluster">Cluster</label>
              <select
                id="copy-cluster"
                className="in"
                value={cluster}
                onChange={({ target }) => setChosen(target.value)}
              >
                {free.map(({ id, name }) => (
                  <option key={id} value={id}>
                    {name}
                  </option>
                ))}
              </select>
            </div>
          ) : (
            <p className="dim gap-top">
              It is on all your clusters.{' '}
              <Link to="/o/$org/clusters/new" params={{ org }}>
                Connect a cluster
              </Link>
            </p>
          )
        }
      </QueryView>
    </ConfirmDialog>
  )
}
