/** Lets a change go on to the other copies of a service, one cluster after the other. */
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import type { Service } from '../../../api/types'
import { duration } from '../../../lib/format'
import { copiesQuery, type Stages } from '../api/copies'
import type { ChangeRequest } from '../rules/change'
import { copyTexts } from '../rules/texts'
import { useDialog } from '../use-dialog'

const watchTimes = [10, 60, 300, 900, 3600]

/** The fields, and what they choose: null for a change of this copy alone. */
export function useStages(service: Service, request: ChangeRequest | null): [Stages | null, ReactNode] {
  const { data } = useQuery(copiesQuery(service.id))
  const isAll = useDialog().opened.all === true
  const [ticked, setTicked] = useState<Record<string, boolean>>({})
  const [seconds, setSeconds] = useState(60)
  const others = data?.results.filter(({ id }) => id !== service.id).map(({ cluster }) => cluster) ?? []
  if (others.length === 0) return [null, null]
  if (!request?.merge) return [null, <p key="alone">{copyTexts.replacesAll(service.cluster.name)}</p>]
  const chosen = others.map(({ id }) => id).filter((id) => ticked[id] ?? isAll)
  const fields = (
    <>
      <div className="field" role="group" aria-labelledby="stages">
        <b id="stages">After {service.cluster.name}, also change</b>
        {others.map(({ id, name, reachable }) => (
          <label className="row" key={id}>
            <input
              type="checkbox"
              checked={chosen.includes(id)}
              onChange={({ target }) => setTicked({ ...ticked, [id]: target.checked })}
            />
            <span className="break">
              {name}
              {reachable === false && ' (unreachable)'}
            </span>
          </label>
        ))}
      </div>
      {chosen.length > 0 && (
        <div className="field">
          <label htmlFor="watch">Each copy must stay healthy for</label>
          <select
            id="watch"
            className="in"
            aria-describedby="watch-help"
            value={seconds}
            onChange={({ target }) => setSeconds(Number(target.value))}
          >
            {watchTimes.map((each) => (
              <option key={each} value={each}>
                {duration(each)}
              </option>
            ))}
          </select>
          <span className="help" id="watch-help">
            {copyTexts.stages}
          </span>
        </div>
      )}
    </>
  )
  return [chosen.length > 0 ? { clusters: [service.cluster.id, ...chosen], watch_seconds: seconds } : null, fields]
}
