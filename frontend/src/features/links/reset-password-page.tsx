/** Asks for a reset link or, opened by one, sets the new password. */
import { useMutation } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { FormEvent, ReactElement } from 'react'
import { api, asProblem, errorMessage } from '../../api/client'
import { Button, ButtonLink } from '../../components/button'
import { Field } from '../../components/field'
import { FormProblem, fieldErrors } from '../../components/form-problem'
import { LinkCard, NewPasswordField } from './components/link-card'
import { useFragment } from './use-fragment'

const submitting = (field: string, send: (value: string) => void) => (event: FormEvent<HTMLFormElement>) => {
  event.preventDefault()
  send(String(new FormData(event.currentTarget).get(field)))
}

function AskForLink(): ReactElement {
  const ask = useMutation({ mutationFn: (email: string) => api.post('/auth/password-reset/', { body: { email } }) })
  return (
    <LinkCard title="Reset your password">
      {ask.data ? (
        <p role="status" className="break">
          {ask.data.can_mail
            ? `If ${ask.variables} has an account with a password, a link is on its way. If none arrives, `
            : 'This portal cannot send mail, so '}
          ask an administrator for a reset link.
        </p>
      ) : (
        <form className="stack" onSubmit={submitting('email', ask.mutate)}>
          <Field label="Email" name="email" type="email" autoComplete="username" required maxLength={254} />
          <FormProblem error={ask.error} fields={[]} />
          <Button type="submit" variant="main" wide busy={ask.isPending}>
            Send a link
          </Button>
        </form>
      )}
      <Link to="/sign-in" className="small">
        Back to sign-in
      </Link>
    </LinkCard>
  )
}

function ChoosePassword({ secret }: { secret: string }): ReactElement {
  const reset = useMutation({
    mutationFn: (password: string) =>
      api.post('/auth/password-reset/confirm/', { body: { secret, new_password: password } }),
  })
  if (reset.isSuccess)
    return (
      <LinkCard title="Your password is changed">
        <ButtonLink variant="main" wide to="/sign-in">
          Sign in
        </ButtonLink>
      </LinkCard>
    )
  if (reset.error && asProblem(reset.error).code === 'link.not_valid')
    return (
      <LinkCard title="This link does not work">
        <p>{errorMessage(reset.error)}</p>
        <ButtonLink variant="main" wide to="/reset-password">
          Get a new link
        </ButtonLink>
      </LinkCard>
    )
  return (
    <LinkCard title="Choose a password">
      <form className="stack" onSubmit={submitting('password', reset.mutate)}>
        <p className="dim">This signs you out everywhere and revokes your API tokens.</p>
        <NewPasswordField errors={fieldErrors(reset.error).new_password} />
        <FormProblem error={reset.error} fields={['new_password']} />
        <Button type="submit" variant="main" wide busy={reset.isPending}>
          Change password
        </Button>
      </form>
    </LinkCard>
  )
}

export function ResetPasswordPage(): ReactElement {
  const secret = useFragment('/reset-password')
  return secret ? <ChoosePassword key={secret} secret={secret} /> : <AskForLink />
}
