/** The choice between the latest state and a point in time. */
import { type ReactElement, useState } from 'react'
import { Field } from '../../../components/field'
import { twoDigits } from '../../../lib/format'
import { toLocalField } from '../../../lib/mutes'
import { timeText } from '../timeline/rules/view'

const withSeconds = (ms: number) => `${toLocalField(ms)}:${twoDigits(new Date(ms).getSeconds())}`

/** `at` is where the choice starts, empty for the latest state. `chosen` gives the time in UTC, or undefined. */
export function useMoment(at: string) {
  const [isLatest, setLatest] = useState(at === '')
  const [time, setTime] = useState(() => withSeconds(at ? Date.parse(at) : Date.now()))
  const chosen = () => (isLatest || Number.isNaN(Date.parse(time)) ? undefined : timeText(Date.parse(time)))
  return { isLatest, setLatest, time, setTime, chosen }
}

export function MomentFields({
  moment: { isLatest, setLatest, time, setTime },
  help,
}: {
  moment: ReturnType<typeof useMoment>
  help: string
}): ReactElement {
  return (
    <>
      <fieldset className="stack" style={{ '--gap': 'var(--aw-2)' }}>
        <legend className="vh">What to restore</legend>
        <label className="row">
          <input type="radio" name="state" checked={isLatest} onChange={() => setLatest(true)} />
          <span>The latest state</span>
        </label>
        <label className="row">
          <input type="radio" name="state" checked={!isLatest} onChange={() => setLatest(false)} />
          <span>A point in time</span>
        </label>
      </fieldset>
      {!isLatest && (
        <Field
          label="Time"
          type="datetime-local"
          step={1}
          required
          max={withSeconds(Date.now())}
          value={time}
          help={help}
          onChange={(event) => setTime(event.target.value)}
        />
      )}
    </>
  )
}
