/** A service's standbys with their lag, or the service that it follows. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { Standby } from '../../../api/types'
import { Button } from '../../../components/button'
import { QueryView } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { duration } from '../../../lib/format'
import { isActive } from '../../../lib/operations'
import { useMayChange } from '../../../lib/session'
import { standbysQuery } from '../api/standbys'
import { useDialog } from '../use-dialog'
import { useService } from '../use-service'
import { CreateStandbyDialog } from './create-standby-dialog'
import { named, standbyStates, standbyTexts } from './rules/texts'
import { PromoteDialog, ReleaseDialog } from './takeover-dialogs'

function Side({ side }: { side: Standby['primary'] }): ReactElement {
  const { service, org } = useService()
  if (side.id === service.id) return <span>This service</span>
  return (
    <Link className="break" to="/o/$org/services/$id/settings/availability" params={{ org, id: side.id }}>
      {named(side)}
    </Link>
  )
}

function Row({ pair }: { pair: Standby }): ReactElement {
  const { service, org } = useService()
  const [dialog, setDialog] = useState<'promote' | 'release' | null>(null)
  const { state, operation, lag_seconds, measured_at } = pair
  const [verdict, word] = standbyStates[state]
  const mayAct = useMayChange() && !isActive(operation)
  const isFormerPrimary = pair.primary.id === service.id && (state === 'promoted' || state === 'promoting')
  return (
    <tr>
      <td>
        <Side side={pair.standby} />
      </td>
      <td data-l="Source">
        <Side side={pair.primary} />
      </td>
      <td data-l="State" className="break">
        <div>
          <Verdict verdict={verdict}>{word}</Verdict>
          <small className="block-line dim">{state === 'promoted' ? standbyTexts.held : pair.problem}</small>
          {operation && operation.state !== 'succeeded' && (
            <Link className="small" to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
              {operation.summary}: {operation.state}
            </Link>
          )}
        </div>
      </td>
      <td data-l="Lag">
        {lag_seconds !== null && measured_at ? (
          <div>
            {lag_seconds === 0 ? 'Up to date' : duration(lag_seconds)}
            <small className="block-line dim">
              measured <TimeAgo at={measured_at} />
            </small>
          </div>
        ) : (
          <span className="dim">Not measured</span>
        )}
      </td>
      <td className="right">
        {mayAct && state !== 'promoted' && (
          <Button small onClick={() => setDialog('promote')}>
            Promote<span className="vh"> {named(pair.standby)}</span>
          </Button>
        )}{' '}
        {mayAct && isFormerPrimary && (
          <Button small onClick={() => setDialog('release')}>
            Release this service
          </Button>
        )}
        {dialog === 'promote' && <PromoteDialog pair={pair} onClose={() => setDialog(null)} />}
        {dialog === 'release' && <ReleaseDialog pair={pair} onClose={() => setDialog(null)} />}
      </td>
    </tr>
  )
}

export function StandbysCard(): ReactElement | null {
  const { service } = useService()
  const query = useQuery(standbysQuery(service.id))
  const mayChange = useMayChange()
  const { opened, open, close } = useDialog()
  const mayCreate = mayChange && query.data?.refusal === ''
  if (query.isPending || query.data?.is_offered === false) return null
  return (
    <section className="card" aria-labelledby="standbys">
      <header>
        <h2 id="standbys">Standby</h2>
        {mayCreate && (
          <Button small className="end" onClick={() => open({ do: 'standby' })}>
            Create a standby
          </Button>
        )}
      </header>
      <QueryView query={query} what="the standbys">
        {({ results, refusal }) =>
          results.length > 0 ? (
            <table className="flat">
              <TableHead columns={['Standby', 'Source', 'State', 'Lag']} />
              <tbody>
                {results.map((pair) => (
                  <Row key={pair.standby.id} pair={pair} />
                ))}
              </tbody>
            </table>
          ) : (
            <p className="pad dim">
              {standbyTexts.purpose}{' '}
              {refusal && <span className="block-line">This service cannot have one now. {refusal}</span>}
            </p>
          )
        }
      </QueryView>
      {opened.do === 'standby' && mayCreate && <CreateStandbyDialog onClose={close} />}
    </section>
  )
}
