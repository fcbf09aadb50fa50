/** What the containers should request, from their use; applying it shows its plan first. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { RightSizing, Values } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { QueryView, Skeleton } from '../../../components/states'
import { useMayChange } from '../../../lib/session'
import { rightSizingQuery } from '../api/get-right-sizing'
import { ChangeDialog } from '../components/change-dialog'
import { formatValue } from '../metrics/rules/units'
import { serviceTexts } from '../rules/texts'
import { useService } from '../use-service'

function Row({ row }: { row: RightSizing['results'][number] }): ReactElement {
  const unit = row.resource === 'cpu' ? 'cores' : 'bytes'
  return (
    <tr>
      <td>
        <b className="break">
          {row.resource === 'cpu' ? 'CPU' : 'Memory'} of {row.containers.join(', ')}
        </b>
        <span className="small dim block-line break">{row.path}</span>
      </td>
      <td data-l="Requested" className="num">
        {formatValue(row.requested, unit)}
      </td>
      <td data-l="Used" className="num">
        {formatValue(row.used, unit)}
      </td>
      <td data-l="Recommended">
        <span>
          {row.advised === null ? 'Keep' : <b className="num">{formatValue(row.advised, unit)}</b>}
          <span className="small dim block-line">{row.reason}</span>
        </span>
      </td>
    </tr>
  )
}

function Advice({ advice, onRetry }: { advice: RightSizing; onRetry: () => void }): ReactElement {
  const { service, org } = useService()
  const [values, setValues] = useState<Values | null>(null)
  const mayChange = useMayChange()
  return (
    <>
      <div className="pad row apart">
        <p className="dim grow">{advice.detail}</p>
        {advice.state === 'not_installed' && mayChange && (
          <ButtonLink small to="/o/$org/services/$id/metrics" params={{ org, id: service.id }}>
            Set up monitoring
          </ButtonLink>
        )}
        {advice.state === 'unreachable' && (
          <Button small onClick={onRetry}>
            Retry
          </Button>
        )}
      </div>
      {advice.results.length > 0 && (
        <table className="flat">
          <thead>
            <tr>
              {['Resource', 'Requested', 'Used', 'Recommended'].map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {advice.results.map((row) => (
              <Row key={`${row.path} ${row.resource}`} row={row} />
            ))}
          </tbody>
        </table>
      )}
      {Object.keys(advice.values).length > 0 && (
        <div className="pad row">
          <Button disabled={!mayChange} onClick={() => setValues(advice.values as Values)}>
            Apply the recommendation
          </Button>
          <span className="small dim">{mayChange ? serviceTexts.adviceStays : serviceTexts.whoMayApplyAdvice}</span>
        </div>
      )}
      <ChangeDialog
        service={service}
        org={org}
        title={`Right-size ${service.name}`}
        verb="Apply"
        request={values && { values, merge: true }}
        onClose={() => setValues(null)}
      />
    </>
  )
}

export function RightSizingCard(): ReactElement {
  const { service } = useService()
  const query = useQuery(rightSizingQuery(service.id, service.desired.generation))
  return (
    <section className="card" aria-labelledby="right-sizing">
      <header>
        <h2 id="right-sizing">Right-sizing</h2>
      </header>
      <QueryView query={query} what="the recommendation" skeleton={<Skeleton height="8rem" />}>
        {(advice) => <Advice advice={advice} onRetry={() => void query.refetch()} />}
      </QueryView>
    </section>
  )
}
