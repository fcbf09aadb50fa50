/** The choice of a connected cluster. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, useEffect, useId } from 'react'
import { errorMessage } from '../../../api/client'
import { useOrg } from '../../../lib/session'
import { clustersQuery } from '../../../lib/subjects'

/** An empty `value` becomes the ID of the first cluster. */
export function ClusterField({ value, onChange }: { value: string; onChange: (id: string) => void }): ReactElement {
  const org = useOrg()
  const id = useId()
  const { data, error } = useQuery(clustersQuery(org))
  const clusters = data?.results.filter((one) => one.state === 'registered' || one.id === value)
  const first = clusters?.[0]?.id
  useEffect(() => {
    if (!value && first) onChange(first)
  })
  return (
    <div className={`field${error ? ' err' : ''}`}>
      <label htmlFor={id}>Cluster</label>
      <select id={id} className="in" required value={value} onChange={(event) => onChange(event.target.value)}>
        {!data && !error && <option value="">Loading…</option>}
        {clusters?.map((one) => (
          <option key={one.id} value={one.id}>
            {one.name}
          </option>
        ))}
      </select>
      {error && <span className="help">{errorMessage(error)}</span>}
      {clusters?.length === 0 && (
        <span className="help">
          There is none yet.{' '}
          <Link to="/o/$org/clusters/new" params={{ org }}>
            Connect a cluster
          </Link>{' '}
          first.
        </span>
      )}
    </div>
  )
}
