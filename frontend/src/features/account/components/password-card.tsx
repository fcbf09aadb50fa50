/** Changes the current user's password. */
import type { FormEvent, ReactElement } from 'react'
import { asProblem } from '../../../api/client'
import { Button } from '../../../components/button'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { toast } from '../../../components/toasts'
import { useChangePassword } from '../api/account'

export function PasswordCard(): ReactElement {
  const change = useChangePassword()
  const problem = change.error ? asProblem(change.error) : null
  const onField = problem !== null && Object.keys(problem.fields).length > 0
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const form = event.currentTarget
    const data = new FormData(form)
    change.mutate(
      { current_password: String(data.get('current')), new_password: String(data.get('new')) },
      {
        onSuccess: () => {
          form.reset()
          toast('Your password was changed, and your API tokens were revoked.')
        },
      },
    )
  }
  return (
    <section className="card" aria-labelledby="password-head">
      <header>
        <h2 id="password-head">Password</h2>
        <span className="faint small">changing it revokes your API tokens</span>
      </header>
      <form className="pad stack" onSubmit={submit}>
        <div className="fields">
          <Field
            label="Current password"
            name="current"
            type="password"
            autoComplete="current-password"
            required
            errors={problem?.fields.current_password}
          />
          <Field
            label="New password"
            name="new"
            type="password"
            autoComplete="new-password"
            required
            minLength={10}
            help="At least 10 characters."
            errors={problem?.fields.new_password}
          />
        </div>
        {problem && !onField ? <ProblemPanel problem={problem} alert /> : null}
        <Button type="submit" busy={change.isPending}>
          Change password
        </Button>
      </form>
    </section>
  )
}
