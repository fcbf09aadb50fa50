/** Sets when a service is backed up: daily at a time, or by a cron expression. */
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { useSetSchedule } from '../api/volume-backups'
import { dailySchedule, dailyTime } from './rules/schedule'

export function ScheduleDialog({
  id,
  schedule,
  onClose,
}: {
  id: string
  schedule: string
  onClose: () => void
}): ReactElement {
  const [time, setTime] = useState(dailyTime(schedule))
  const [cron, setCron] = useState(schedule)
  const [isDaily, setDaily] = useState(time !== '')
  const save = useSetSchedule(id)
  const problem = save.error ? asProblem(save.error) : null
  const field = { required: true, errors: problem?.fields.schedule }
  const submit = (event: FormEvent) => {
    event.preventDefault()
    save.mutate(isDaily ? dailySchedule(time) : cron.trim(), { onSuccess: onClose })
  }
  return (
    <Dialog title="Backup schedule" opened onClose={onClose}>
      <form className="stack" onSubmit={submit}>
        <fieldset className="stack" style={{ '--gap': 'var(--aw-2)' }}>
          <legend className="vh">How often</legend>
          <label className="row">
            <input type="radio" name="often" checked={isDaily} onChange={() => setDaily(true)} />
            <span>Every day</span>
          </label>
          <label className="row">
            <input type="radio" name="often" checked={!isDaily} onChange={() => setDaily(false)} />
            <span>On another schedule</span>
          </label>
        </fieldset>
        {isDaily ? (
          <Field label="Time (UTC)" type="time" value={time} onChange={(e) => setTime(e.target.value)} {...field} />
        ) : (
          <Field
            label="Cron expression (UTC)"
            help="Such as 0 */6 * * * for every six hours."
            value={cron}
            onChange={(event) => setCron(event.target.value)}
            {...field}
          />
        )}
        {problem && !problem.fields.schedule && <ProblemPanel problem={problem} alert />}
        <FormFooter busy={save.isPending} onCancel={onClose}>
          Save
        </FormFooter>
      </form>
    </Dialog>
  )
}
