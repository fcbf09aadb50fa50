/** Requests support from a package's provider; states what it will see, and for how long. */
import { type FormEvent, type ReactElement, useId } from 'react'
import { asProblem } from '../../../api/client'
import { Button } from '../../../components/button'
import { Dialog } from '../../../components/dialog'
import { ProblemPanel } from '../../../components/problem-panel'
import { useSupport } from '../api/support'

export function SupportRequestDialog({
  service,
  name,
  provider,
  onClose,
}: {
  service: string
  name: string
  provider: string
  onClose: () => void
}): ReactElement {
  const id = useId()
  const { ask } = useSupport(service)
  const problem = ask.error ? asProblem(ask.error) : null
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const data = new FormData(event.currentTarget)
    const draft = {
      text: String(data.get('text') ?? '').trim(),
      hours: Number(data.get('hours')),
      shows_logs: data.has('logs'),
    }
    ask.mutate(draft, { onSuccess: onClose })
  }
  return (
    <Dialog title={`Ask ${provider} for support`} opened onClose={onClose} size="34rem">
      <form className="stack" onSubmit={submit}>
        <p>
          {provider} sees the status, pods and events of {name}, but no values, passwords or other services. You see
          each access and can revoke access at any time.
        </p>
        <div className={`field${problem?.fields.text ? ' err' : ''}`}>
          <label htmlFor={`${id}-text`}>What is wrong?</label>
          <textarea className="in" id={`${id}-text`} name="text" rows={4} maxLength={4000} required />
          <span className="help">{problem?.fields.text?.join(' ')}</span>
        </div>
        <div className="field">
          <label htmlFor={`${id}-hours`}>Grant access for</label>
          <select className="in" id={`${id}-hours`} name="hours" defaultValue="24">
            <option value="1">1 hour</option>
            <option value="24">1 day</option>
            <option value="72">3 days</option>
            <option value="168">7 days</option>
          </select>
        </div>
        <label className="row">
          <input type="checkbox" name="logs" /> Include recent log lines, with secrets masked
        </label>
        {problem && Object.keys(problem.fields).length === 0 && <ProblemPanel problem={problem} alert />}
        <div className="row end">
          <Button onClick={onClose}>Cancel</Button>
          <Button variant="main" type="submit" busy={ask.isPending}>
            Ask for support
          </Button>
        </div>
      </form>
    </Dialog>
  )
}
