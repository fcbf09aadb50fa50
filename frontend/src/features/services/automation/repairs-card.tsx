/** What differs from the service's release or is stuck, read from the cluster, with the ways to repair or keep it. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Difference, Sign } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView, Skeleton } from '../../../components/states'
import { TimeAgo } from '../../../components/time'
import { useFollow } from '../../../lib/follow'
import { useMayOperate } from '../../../lib/session'
import { healingQuery, rebuiltPod, useAcceptDrift, useRepair } from '../api/healing'
import { useService } from '../use-service'

const titleOf = ({ kind, name, path, what }: Difference) => `${kind} ${name}: ${path && `${path} `}${what}`
const verbOf = (all: Difference[]) => (all.every(({ what }) => what === 'deleted') ? 'Restore' : 'Revert')

function DifferenceRow({ one, onRevert }: { one: Difference; onRevert: () => void }): ReactElement {
  const accept = useAcceptDrift(useService().service.id)
  const mayOperate = useMayOperate()
  const setTo = (state: Difference['state'], label: string) => (
    <Button small variant="quiet" disabled={accept.isPending} onClick={() => accept.mutate({ id: one.id, state })}>
      {label}
    </Button>
  )
  return (
    <div className="stack" role="group" aria-label={titleOf(one)} style={{ '--gap': 'var(--aw-1)' }}>
      <p className="break">
        <b>{titleOf(one)}</b> {one.state !== 'open' && <span className="tag">{one.state}</span>}
      </p>
      {one.manager && (
        <p className="small dim break">
          By {one.manager}
          {one.at && ', '}
          {one.at && <TimeAgo at={one.at} />}
        </p>
      )}
      {one.wanted !== null && (
        <p className="small break">
          Release: <code>{one.wanted}</code>
        </p>
      )}
      {one.live !== null && (
        <p className="small break">
          Now: <code>{one.live}</code>
        </p>
      )}
      {one.warning && <p className="small">{one.warning}</p>}
      {mayOperate && (
        <div className="row">
          {one.can_revert && (
            <Button small onClick={onRevert}>
              {verbOf([one])}
            </Button>
          )}
          {one.state === 'open' ? setTo('kept', 'Keep') : setTo('open', 'Report again')}
          {one.state === 'open' && one.path && setTo('ignored', 'Ignore this field')}
        </div>
      )}
      {accept.error ? <ProblemPanel problem={accept.error} alert /> : null}
    </div>
  )
}

function RepairDialog({ what, onClose }: { what: Difference[] | Sign; onClose: () => void }): ReactElement {
  const { service, org } = useService()
  const repair = useRepair(service.id)
  const follow = useFollow(org)
  const node = Array.isArray(what) ? '' : what.node
  const member = Array.isArray(what) ? '' : rebuiltPod(what)
  return (
    <ConfirmDialog
      title={`Repair ${service.name}`}
      opened
      verb={Array.isArray(what) ? verbOf(what) : what.repair}
      danger={Boolean(node || member)}
      typeName={node || member}
      busy={repair.isPending}
      problem={repair.error}
      onClose={onClose}
      onConfirm={() => follow(repair.mutateAsync(what))}
    >
      <div className="stack break">
        {Array.isArray(what) ? (
          <>
            {what.map((one) => (
              <p key={one.id}>
                {titleOf(one)}. {one.warning}
              </p>
            ))}
            <p>Pods restart if their template changes.</p>
          </>
        ) : (
          <p>{what.text}</p>
        )}
        {member && (
          <p>If the others hold its data, the volume of {member} is permanently deleted and a new one is filled.</p>
        )}
        {node && <p>Switch the node off first. If it still runs, two pods write under one name and damage the data.</p>}
      </div>
    </ConfirmDialog>
  )
}

export function RepairsCard(): ReactElement {
  const { service } = useService()
  const query = useQuery(healingQuery(service.id))
  const mayOperate = useMayOperate()
  const [asked, setAsked] = useState<Difference[] | Sign | null>(null)
  return (
    <section className="card" aria-labelledby="repairs">
      <header>
        <h2 id="repairs">Drift and repairs</h2>
        <Button small className="end" busy={query.isFetching} onClick={() => void query.refetch()}>
          Check again
        </Button>
      </header>
      <div className="pad stack">
        <QueryView query={query} what="the service’s objects" skeleton={<Skeleton width="60%" />}>
          {({ differences, signs, unchecked }) => {
            const open = differences.filter(({ state, can_revert }) => state === 'open' && can_revert)
            return (
              <>
                {query.error ? <ProblemPanel problem={query.error} alert /> : null}
                {differences.length + signs.length + unchecked.length === 0 && (
                  <p className="dim">{service.name} has no drift and needs no repair.</p>
                )}
                {signs.map((sign) => (
                  <div className="row" key={sign.text}>
                    <p className="grow break">{sign.text}</p>
                    {mayOperate && sign.repair && (
                      <Button small onClick={() => setAsked(sign)}>
                        {sign.repair}
                      </Button>
                    )}
                  </div>
                ))}
                {differences.map((one) => (
                  <div key={one.id}>
                    <DifferenceRow one={one} onRevert={() => setAsked([one])} />
                  </div>
                ))}
                {mayOperate && open.length > 1 && (
                  <div>
                    <Button onClick={() => setAsked(open)}>{verbOf(open)} all</Button>
                  </div>
                )}
                {differences.some(({ state, what }) => state !== 'open' && what !== 'added') && (
                  <p className="small dim">
                    The next change of the service applies its values again. To make a change permanent, set it there.
                  </p>
                )}
                {unchecked.map((text) => (
                  <p className="small dim break" key={text}>
                    {text}
                  </p>
                ))}
              </>
            )
          }}
        </QueryView>
      </div>
      {asked && <RepairDialog what={asked} onClose={() => setAsked(null)} />}
    </section>
  )
}
