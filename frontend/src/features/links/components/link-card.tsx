/** The frame of a page outside the shell, and its field for a new password. */
import { type ReactElement, type ReactNode, useState } from 'react'
import { Field } from '../../../components/field'
import { Logo } from '../../../components/icon'
import { useTitle } from '../../../components/page'

export function LinkCard({ title, children }: { title: string; children: ReactNode }): ReactElement {
  useTitle(title)
  return (
    <main className="sign-in" id="main">
      <div className="card sign-in-card">
        <div className="pad stack">
          <div className="logo sign-in-logo">
            <Logo />
            Anywhere
          </div>
          <h1 className="break" aria-live="polite">
            {title}
          </h1>
          {children}
        </div>
      </div>
    </main>
  )
}

export function NewPasswordField({ errors }: { errors?: string[] }): ReactElement {
  const [isShown, setShown] = useState(false)
  return (
    <>
      <Field
        label="New password"
        name="password"
        type={isShown ? 'text' : 'password'}
        autoComplete="new-password"
        required
        minLength={10}
        help="At least 10 characters."
        errors={errors}
      />
      <label className="row tight small">
        <input type="checkbox" checked={isShown} onChange={() => setShown(!isShown)} />
        Show the password
      </label>
    </>
  )
}
