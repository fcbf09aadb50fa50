/** Before a plan change, asks whether to keep custom sizes or use the plan's. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { Size } from '../../../api/types'
import { getPath, setPath, unsetPath } from '../../../lib/form/values'
import { sizesQuery } from '../api/get-sizes'
import type { ChangeDraft, RequestedChange } from '../rules/change'

const sizes = (found: Size[], side: 'now' | 'plan') =>
  found.map((one) => `${one.title}: ${String(one[side])}`).join(', ')

export function SizeChoice({
  service,
  seen,
  draft,
  onChange,
}: {
  service: { id: string; name: string }
  seen: RequestedChange & { generation: number }
  draft: ChangeDraft
  onChange: (draft: ChangeDraft) => void
}): ReactElement | null {
  const { data } = useQuery(sizesQuery(service.id, draft.plan, draft.version, seen.generation))
  const found = data?.results ?? []
  if (found.length === 0) return null
  const kept = found.some((one) => getPath(draft.values, one.path) !== undefined)
  const keep = () =>
    onChange({
      ...draft,
      values: found.reduce(
        (values, one) => setPath(values, one.path, getPath(seen.values, one.path) ?? null),
        draft.values,
      ),
    })
  const takePlan = () =>
    onChange({ ...draft, values: found.reduce((values, one) => unsetPath(values, one.path), draft.values) })
  return (
    <fieldset className="pick">
      <legend>{service.name} has a custom size. Which size should it have?</legend>
      <label className="opt">
        <input type="radio" name="size" checked={kept} onChange={keep} />
        <span>
          <b>Keep the current size</b>
          <p>{sizes(found, 'now')}</p>
        </span>
      </label>
      <label className="opt">
        <input type="radio" name="size" checked={!kept} onChange={takePlan} />
        <span>
          <b>As in the plan</b>
          <p>{sizes(found, 'plan')}</p>
        </span>
      </label>
    </fieldset>
  )
}
