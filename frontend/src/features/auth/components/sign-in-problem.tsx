/** A refusal in one note; where a fresh sign-in helps, with the link to it. */
import { Link, useLocation } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { asProblem } from '../../../api/client'
import { VerdictIcon } from '../../../components/icon'

export function SignInProblem({ error }: { error: unknown }): ReactNode {
  const { pathname, href } = useLocation()
  if (!error) return null
  const { code, title, detail } = asProblem(error)
  return (
    <div className="note v-failed" role="alert">
      <VerdictIcon verdict="failed" />
      <div className="break">
        <p>
          <b>{title}</b>
        </p>
        {detail && detail !== title && <p>{detail}</p>}
        {code === 'auth.sign_in_again' && pathname !== '/sign-in' && (
          <p>
            <Link to="/sign-in" search={{ next: href }}>
              Sign in and come back
            </Link>
          </p>
        )}
      </div>
    </div>
  )
}
