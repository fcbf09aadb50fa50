/** The forms of the sign-in page. */
import { type FormEvent, type ReactElement, useState } from 'react'
import { Button } from '../../../components/button'
import { Field } from '../../../components/field'
import { type Attempt, useVisitProvider } from '../api/sign-in'
import { authTexts } from '../rules/texts'
import { SignInProblem } from './sign-in-problem'

interface StepProps {
  busy: boolean
  /** `retry` is the field to select after a refusal. */
  onAttempt: (attempt: Attempt, retry: HTMLInputElement) => void
}

const input = (event: FormEvent<HTMLFormElement>, name: string) =>
  event.currentTarget.elements.namedItem(name) as HTMLInputElement

export function PasswordForm({ known, busy, onAttempt }: StepProps & { known?: string }): ReactElement {
  const [missing, setMissing] = useState({ email: false, password: false })
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const [email, password] = [input(event, 'email'), input(event, 'password')]
    setMissing({ email: !email.value.trim(), password: !password.value })
    if (!email.value.trim()) email.focus()
    else if (!password.value) password.focus()
    else onAttempt({ email: email.value.trim(), password: password.value }, password)
  }
  return (
    <form className="stack" onSubmit={submit} noValidate>
      <Field
        label="Email"
        name="email"
        type="email"
        autoComplete="username"
        defaultValue={known}
        autoFocus={!known}
        errors={missing.email ? [authTexts.noEmail] : []}
      />
      <Field
        label="Password"
        name="password"
        type="password"
        autoComplete="current-password"
        autoFocus={Boolean(known)}
        errors={missing.password ? [authTexts.noPassword] : []}
      />
      <Button type="submit" variant="main" wide busy={busy}>
        Sign in
      </Button>
      <p className="small">
        <a href="/reset-password">Forgot your password?</a>
      </p>
    </form>
  )
}

export function CodeForm({ hasApp, busy, onAttempt }: StepProps & { hasApp: boolean }): ReactElement {
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const code = input(event, 'code')
    onAttempt({ code: code.value }, code)
  }
  return (
    <form className="stack" onSubmit={submit}>
      <Field
        label={hasApp ? 'Code' : 'Recovery code'}
        help={hasApp ? 'From your authenticator app, or a recovery code.' : 'Or use your passkey.'}
        name="code"
        inputMode="numeric"
        autoComplete="one-time-code"
        required
        autoFocus
      />
      <Button type="submit" variant="main" wide busy={busy}>
        Verify
      </Button>
    </form>
  )
}

/** Single sign-on through an organization's own provider. */
export function OrganizationForm({ next }: { next: string }): ReactElement {
  const visit = useVisitProvider('sign_in', next)
  const [isOpen, setOpen] = useState(false)
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    visit.mutate(input(event, 'organization').value)
  }
  if (!isOpen)
    return (
      <Button wide onClick={() => setOpen(true)}>
        Use your organization’s SSO
      </Button>
    )
  return (
    <form className="stack" onSubmit={submit}>
      <Field
        label="Organization"
        help="Its short name, as in its address: /o/name."
        name="organization"
        defaultValue={/^\/o\/([\w-]+)/.exec(next)?.[1]}
        autoCapitalize="none"
        maxLength={40}
        required
        autoFocus
      />
      <SignInProblem error={visit.error} />
      <Button type="submit" wide busy={visit.isPending}>
        Continue
      </Button>
    </form>
  )
}
