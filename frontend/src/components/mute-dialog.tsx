/** Dialog for the end time and reason of a mute. */
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem } from '../api/client'
import { type MuteTarget, useAlertActions } from '../lib/alerts'
import { maxMuteLength, muteEndError, toLocalField, tomorrowMorning } from '../lib/mutes'
import { Dialog, FormFooter } from './dialog'
import { Field } from './field'
import { ProblemPanel } from './problem-panel'

/** `name` describes what `target` matches, for use in a sentence. */
export function MuteDialog({
  org,
  name,
  target,
  onClose,
}: {
  org: string
  name: string
  target: MuteTarget
  onClose: () => void
}): ReactElement {
  const { mute } = useAlertActions(org)
  const [wrong, setWrong] = useState('')
  const problem = mute.error ? asProblem(mute.error) : null
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const data = new FormData(event.currentTarget)
    const until = new Date(String(data.get('until'))).getTime()
    const refused = muteEndError(until, Date.now())
    setWrong(refused)
    if (refused) return
    const reason = String(data.get('reason') ?? '').trim()
    mute.mutate({ ...target, until: new Date(until).toISOString(), reason }, { onSuccess: onClose })
  }
  return (
    <Dialog title={`Mute alerts of ${name}`} opened onClose={onClose} size="32rem">
      <form className="stack" onSubmit={submit} noValidate>
        <p className="dim">No notifications are sent until then. Alerts still appear in the Inbox.</p>
        <Field
          label="Until"
          name="until"
          type="datetime-local"
          defaultValue={toLocalField(tomorrowMorning(Date.now()))}
          help={`In your time zone, at most ${maxMuteLength} days from now.`}
          errors={wrong ? [wrong] : problem?.fields.until}
        />
        <Field label="Reason" name="reason" maxLength={200} help="Optional. Visible to others." />
        {problem && Object.keys(problem.fields).length === 0 ? <ProblemPanel problem={problem} alert /> : null}
        <FormFooter busy={mute.isPending} onCancel={onClose}>
          Mute
        </FormFooter>
      </form>
    </Dialog>
  )
}
