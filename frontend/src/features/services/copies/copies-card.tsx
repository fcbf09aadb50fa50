/** A service without volumes on all its clusters, and their last staged change. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { Copies } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { QueryView, Skeleton } from '../../../components/states'
import { TextWithTimes } from '../../../components/time'
import { OperationBadge, Verdict } from '../../../components/verdict'
import { useFollow } from '../../../lib/follow'
import { absenceText } from '../../../lib/services'
import { useMayChange } from '../../../lib/session'
import { copiesQuery, useSteerChange } from '../api/copies'
import { copyTexts, serviceTexts } from '../rules/texts'
import { useService } from '../use-service'
import { AddCopyDialog } from './add-copy-dialog'

function Row({ copy }: { copy: Copies['results'][number] }): ReactElement {
  const { service, org } = useService()
  const { health, cluster } = copy
  const params = { org, id: copy.id }
  const differences = copy.differences.map(({ what, path }) => path || what).join(', ')
  return (
    <tr>
      <td>
        <Link className="break" to="/o/$org/services/$id" params={params}>
          {cluster.name}
        </Link>
      </td>
      <td data-l="Health">
        <span>
          <Verdict verdict={health.verdict}>{absenceText(copy)}</Verdict>
          <span className="small dim block-line break">
            <TextWithTimes
              text={health.stale ? serviceTexts.stale : health.verdict === 'healthy' ? '' : health.reason}
            />
          </span>
        </span>
      </td>
      <td data-l="Package" className="num">
        {copy.version}
      </td>
      <td data-l="Differs in" className="break">
        {differences || <span className="dim">{copy.id === service.id ? 'This copy' : 'Nothing'}</span>}
      </td>
      <td>
        {useMayChange() && (
          <ButtonLink small to="/o/$org/services/$id/settings/danger-zone" params={params} search={{ do: 'uninstall' }}>
            Uninstall<span className="vh"> on {cluster.name}</span>
          </ButtonLink>
        )}
      </td>
    </tr>
  )
}

function LastChange({ change }: { change: NonNullable<Copies['change']> }): ReactElement {
  const { service, org } = useService()
  const [verb, setVerb] = useState<'continue' | 'undo' | null>(null)
  const steer = useSteerChange(service.id)
  const follow = useFollow(org)
  const mayChange = useMayChange()
  const { operation } = change
  const label = verb === 'undo' ? 'Undo' : 'Continue'
  return (
    <div className="pad row">
      <p className="grow break">
        <OperationBadge state={operation.state} />{' '}
        <Link to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
          {operation.summary}
        </Link>
        {operation.state === 'failed' && <span className="small dim block-line">{operation.error?.title}</span>}
      </p>
      {mayChange && change.can_continue && (
        <Button small onClick={() => setVerb('continue')}>
          Continue
        </Button>
      )}
      {mayChange && change.can_undo && (
        <Button small onClick={() => setVerb('undo')}>
          Undo
        </Button>
      )}
      {verb && (
        <ConfirmDialog
          title={`${label} the change of ${service.name}?`}
          opened
          verb={label}
          busy={steer.isPending}
          problem={steer.error}
          onClose={() => {
            steer.reset()
            setVerb(null)
          }}
          onConfirm={() => follow(steer.mutateAsync(verb))}
        >
          <p>{copyTexts[verb]}</p>
        </ConfirmDialog>
      )}
    </div>
  )
}

function Copied({ copies }: { copies: Copies }): ReactElement {
  if (copies.refusal) return <p className="pad dim">It runs on one cluster only. {copies.refusal}</p>
  return (
    <>
      {copies.results.length > 1 ? (
        <table className="flat">
          <thead>
            <tr>
              {['Cluster', 'Health', 'Package', 'Differs in'].map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
              <th scope="col">
                <span className="vh">Actions</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {copies.results.map((copy) => (
              <Row key={copy.id} copy={copy} />
            ))}
          </tbody>
        </table>
      ) : (
        <p className="pad dim">{copyTexts.none}</p>
      )}
      {copies.change && <LastChange change={copies.change} />}
    </>
  )
}

export function CopiesCard(): ReactElement {
  const { service, org } = useService()
  const query = useQuery(copiesQuery(service.id))
  const [isAdding, setAdding] = useState(false)
  const copies = query.data?.results ?? []
  return (
    <section className="card" aria-labelledby="copies">
      <header>
        <h2 id="copies">Copies</h2>
        {useMayChange() && copies.length > 0 && (
          <span className="end row">
            {copies.length > 1 && (
              <ButtonLink
                small
                to="/o/$org/services/$id/settings/configuration"
                params={{ org, id: service.id }}
                search={{ do: 'change', all: true }}
              >
                Change all
              </ButtonLink>
            )}
            <Button small onClick={() => setAdding(true)}>
              Add a cluster
            </Button>
          </span>
        )}
      </header>
      <QueryView query={query} what="the copies" skeleton={<Skeleton height="4rem" />}>
        {(found) => <Copied copies={found} />}
      </QueryView>
      {isAdding && <AddCopyDialog taken={copies.map((copy) => copy.cluster.id)} onClose={() => setAdding(false)} />}
    </section>
  )
}
