/** Chooses the cluster and the name of a standby. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { ConfirmDialog } from '../../../components/dialog'
import { QueryView, Skeleton } from '../../../components/states'
import { useFollow } from '../../../lib/follow'
import { clustersQuery } from '../../../lib/subjects'
import { useCreateStandby } from '../api/standbys'
import { useService } from '../use-service'
import { standbyTexts } from './rules/texts'

export function CreateStandbyDialog({ onClose }: { onClose: () => void }): ReactElement {
  const { service, org } = useService()
  const query = useQuery(clustersQuery(org))
  const others = (query.data?.results ?? []).filter(
    ({ id, state, is_practice }) =>
      state === 'registered' && id !== service.cluster.id && is_practice === service.cluster.is_practice,
  )
  const [chosen, setChosen] = useState<string>()
  const [name, setName] = useState(service.name)
  const cluster = chosen ?? others[0]?.id
  const create = useCreateStandby(service.id)
  const follow = useFollow(org)
  const none = (
    <p className="dim gap-top">
      It needs a second {service.cluster.is_practice && 'practice '}cluster.{' '}
      <Link to="/o/$org/clusters/new" params={{ org }}>
        Connect a cluster
      </Link>
    </p>
  )
  return (
    <ConfirmDialog
      title={`Create a standby of ${service.name}`}
      opened
      onClose={onClose}
      verb="Create"
      disabled={!cluster || !name}
      busy={create.isPending}
      problem={create.error}
      onConfirm={() => cluster && follow(create.mutateAsync({ cluster, name }))}
    >
      <p>{standbyTexts.created}</p>
      <QueryView
        query={query}
        what="the clusters"
        skeleton={<Skeleton height="4rem" />}
        isEmpty={() => !cluster}
        empty={none}
      >
        {() => (
          <>
            <div className="field gap-top">
              <label htmlFor="standby-cluster">Cluster</label>
              <select
                id="standby-cluster"
                className="in"
                value={cluster}
                onChange={({ target }) => setChosen(target.value)}
              >
                {others.map((other) => (
                  <option key={other.id} value={other.id}>
                    {other.name}
                  </option>
                ))}
              </select>
            </div>
            <div className="field gap-top">
              <label htmlFor="standby-name">Name</label>
              <input id="standby-name" className="in" value={name} onChange={({ target }) => setName(target.value)} />
            </div>
          </>
        )}
      </QueryView>
    </ConfirmDialog>
  )
}
