/** What a restored service does not get of its original, and the values that it gets on top. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useId } from 'react'
import { QueryView, Skeleton } from '../../../components/states'
import { restorePlanQuery } from '../api/volume-backups'
import { CarryNotes } from '../components/carry-notes'
import { backupTexts } from './rules/texts'

export function RestorePlan({ id, cluster, at }: { id: string; cluster: string; at?: string }): ReactElement {
  const plan = useQuery(restorePlanQuery(id, { cluster, at }))
  return (
    <QueryView query={plan} what="the plan" skeleton={<Skeleton height="3rem" />}>
      {({ replaced, notes }) => (
        <CarryNotes notes={[...replaced.map(({ path, reason }) => `${path}: ${reason}`), ...notes]} />
      )}
    </QueryView>
  )
}

export function RestoreValues({
  text,
  error,
  onChange,
}: {
  text: string
  error?: string
  onChange: (text: string) => void
}): ReactElement {
  const id = useId()
  return (
    <div className={`field${error ? ' err' : ''}`}>
      <label htmlFor={id}>Other values</label>
      <textarea
        className="in area mono"
        id={id}
        aria-describedby={`${id}-help`}
        aria-invalid={Boolean(error)}
        rows={2}
        spellCheck={false}
        value={text}
        onChange={(event) => onChange(event.target.value)}
      />
      <span className="help" id={`${id}-help`}>
        {error ?? backupTexts.otherValues}
      </span>
    </div>
  )
}
