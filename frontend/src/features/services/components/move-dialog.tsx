/** Chooses the cluster to move to, and shows what moves and for how long it is interrupted. */
import { useQuery } from '@tanstack/react-query'
import { Fragment, type ReactElement } from 'react'
import type { MovePlan, Service } from '../../../api/types'
import { ConfirmDialog } from '../../../components/dialog'
import { QueryView, Skeleton } from '../../../components/states'
import { useFollow } from '../../../lib/follow'
import { bytes, duration } from '../../../lib/format'
import { environmentLabel, environmentOf, projectsQuery } from '../../../lib/projects'
import { movePlanQuery, useMove } from '../api/move-service'
import { CarryNotes } from './carry-notes'
import { useOtherCluster } from './other-cluster'

const methods = {
  standby: 'A standby is promoted',
  volumes: 'Its volumes are copied',
  install: 'It has no data to copy',
}

function Plan({ plan, source }: { plan: MovePlan; source: string }): ReactElement {
  if (plan.refusals.length > 0)
    return (
      <div role="alert">
        {plan.refusals.map((refusal) => (
          <p key={refusal} className="note v-failed gap-top">
            {refusal}
          </p>
        ))}
      </div>
    )
  return (
    <>
      <dl className="kv gap-top">
        {plan.services.map((one) => (
          <Fragment key={one.id}>
            <dt>{one.name}</dt>
            <dd>
              {methods[one.moved_by]}
              {one.bytes > 0 && ` (${one.is_measured ? '' : 'at most '}${bytes(one.bytes)})`}.
              {one.changes_storage_class && ' It gets the default storage class.'}
              <CarryNotes notes={one.notes} />
            </dd>
          </Fragment>
        ))}
        {plan.rebound.map((name) => (
          <Fragment key={name}>
            <dt>{name}</dt>
            <dd>It stays, with its data. The service of this name on the other cluster is bound instead.</dd>
          </Fragment>
        ))}
      </dl>
      <p className="note v-degraded gap-top">
        <b>
          Expected downtime: about {duration(plan.interruption_seconds)}
          {plan.services.some((one) => one.moved_by === 'volumes' && !one.is_measured) && ' if the volumes are full'}
        </b>
      </p>
      <p className="dim gap-top">
        Clients that do not move need the new address. Volumes stay on {source} until you delete them.
      </p>
    </>
  )
}

export function MoveDialog({
  service,
  org,
  onClose,
}: {
  service: Service
  org: string
  onClose: () => void
}): ReactElement {
  const { cluster = '', field } = useOtherCluster(org, [service.cluster.id])
  const plan = useQuery({ ...movePlanQuery(service.id, cluster), enabled: cluster !== '' })
  const services = plan.data?.services.map(({ id }) => id) ?? []
  const move = useMove(service.id)
  const follow = useFollow(org)
  const environment = environmentOf(service, useQuery(projectsQuery(org)).data)
  return (
    <ConfirmDialog
      title={`Move ${service.name} to another cluster`}
      opened
      onClose={onClose}
      verb={services.length > 1 ? `Move ${services.length} services` : 'Move'}
      disabled={plan.data?.refusals.length !== 0}
      busy={move.isPending}
      problem={move.error}
      onConfirm={() => follow(move.mutateAsync({ cluster, services }))}
    >
      <p>
        It keeps its name, data and passwords. The services that it is bound to, those bound to it and the rest of its
        stack move too.
      </p>
      {environment && (
        <p className="gap-top">
          The environment {environmentLabel(environment)} stays on {service.cluster.name}. After you have moved all its
          services, choose <b>Actions → Change the cluster</b> on its page.
        </p>
      )}
      {field}
      {cluster && (
        <QueryView query={plan} what="the plan" skeleton={<Skeleton height="6rem" />}>
          {(found) => <Plan plan={found} source={service.cluster.name} />}
        </QueryView>
      )}
    </ConfirmDialog>
  )
}
