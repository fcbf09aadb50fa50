/** How a service survives a failure: failover, standbys, copies, a move, upkeep, and healing. */

import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { Button, ButtonLink } from '../../../components/button'
import { QueryView, Skeleton } from '../../../components/states'
import { Verdict } from '../../../components/verdict'
import { useLimit } from '../../../lib/limit'
import { isNotInstalled } from '../../../lib/services'
import { useMayChange, useMayOperate } from '../../../lib/session'
import { proceduresQuery } from '../api/procedures'
import { protectionQuery } from '../api/protection'
import { healingForm } from '../automation/healing-form'
import { Policies } from '../automation/policies'
import { RepairsCard } from '../automation/repairs-card'
import { upkeepForm } from '../automation/upkeep-form'
import { CopiesCard } from '../copies/copies-card'
import { failoverSafeguard } from '../rules/protection'
import { StandbysCard } from '../standbys/standbys-card'
import { useDialog } from '../use-dialog'
import { useService } from '../use-service'

function FailoverCard(): ReactElement {
  const { service, org } = useService()
  const { open } = useDialog()
  const query = useQuery(protectionQuery(service.id))
  const mayOperate = useMayOperate()
  const procedures = useQuery({ ...proceduresQuery(service.id), enabled: mayOperate }).data?.results
  const canTest = procedures?.some(({ name }) => name === 'test-failover')
  const failover = query.data && failoverSafeguard(query.data, canTest)
  return (
    <section className="card" aria-labelledby="failover">
      <header>
        <h2 id="failover">Failover</h2>
        {mayOperate && failover?.fix === 'scale' && (
          <span className="end">
            <ButtonLink small to="/o/$org/services/$id/settings/plan" params={{ org, id: service.id }}>
              Add replicas
            </ButtonLink>
          </span>
        )}
        {mayOperate && failover?.fix === 'test-failover' && (
          <Button small className="end" onClick={() => open({ run: 'test-failover' })}>
            Test failover
          </Button>
        )}
      </header>
      <div className="pad">
        <QueryView query={query} what="the failover" skeleton={<Skeleton width="60%" />}>
          {() =>
            failover && (
              <p>
                <Verdict verdict={failover.verdict}>{failover.word}</Verdict>{' '}
                <span className="dim">{failover.text}</span>
              </p>
            )
          }
        </QueryView>
      </div>
    </section>
  )
}

function MoveCard(): ReactElement {
  const { service } = useService()
  const { open } = useDialog()
  const mayChange = useMayChange()
  return (
    <section className="card" aria-labelledby="move">
      <header>
        <h2 id="move">Move</h2>
        {mayChange && (
          <Button small className="end" onClick={() => open({ do: 'move' })}>
            Move to another cluster
          </Button>
        )}
      </header>
      <p className="pad dim">
        It runs on {service.cluster.name}. A move takes its name, data and passwords along.
        {!mayChange && ' Owners and members can do this.'}
      </p>
    </section>
  )
}

export function AvailabilityPage(): ReactElement {
  const { service } = useService()
  const limit = useLimit()
  return (
    <>
      <FailoverCard />
      {!limit && <StandbysCard />}
      {!limit && <CopiesCard />}
      {!limit && !isNotInstalled(service) && <MoveCard />}
      <Policies forms={[upkeepForm, healingForm]}>
        <RepairsCard />
      </Policies>
    </>
  )
}
