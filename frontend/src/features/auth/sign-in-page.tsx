/** Sign in, in as many steps as the account needs, then return to the requested URL. */
import { useQuery } from '@tanstack/react-query'
import { Link, useRouter, useSearch } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { asProblem, type Output, toProblem } from '../../api/client'
import { Button } from '../../components/button'
import { Logo } from '../../components/icon'
import { useTitle } from '../../components/page'
import { QueryView, Skeleton } from '../../components/states'
import { visitorOptionsQuery } from '../../lib/visitors'
import { passkeyObstacle } from './api/passkeys'
import { type Attempt, stepsQuery, useSignIn, useVisitProvider } from './api/sign-in'
import { useSignOut } from './api/sign-out'
import { CodeForm, OrganizationForm, PasswordForm } from './components/sign-in-forms'
import { SignInProblem } from './components/sign-in-problem'
import { authTexts } from './rules/texts'

function Steps({ steps, next }: { steps: Output<'get', '/auth/sign-in/'>; next: string }): ReactElement {
  const { provider, linking, factors } = steps
  const visitors = useQuery(visitorOptionsQuery).data
  const router = useRouter()
  const signIn = useSignIn()
  const signOut = useSignOut()
  const visit = useVisitProvider('sign_in', next)
  const [breaksGlass, setBreaksGlass] = useState(false)
  const onAttempt = (attempt: Attempt, retry?: HTMLInputElement) =>
    signIn.mutate(attempt, {
      // A service's page is outside this app.
      onSuccess: () => (next.startsWith('/open/') ? window.location.assign(next) : router.history.push(next)),
      onError: () => {
        retry?.focus()
        retry?.select()
      },
    })
  const form = { busy: signIn.isPending, onAttempt }
  const needsFactor = factors.length > 0
  const isUnderWay = needsFactor || linking !== null
  const hasForm = isUnderWay || breaksGlass || !steps.requires_sso
  const offersPasskey = needsFactor ? factors.includes('passkey') : hasForm
  const isNextStep = needsFactor && asProblem(signIn.error).code === 'auth.second_factor_needed'
  return (
    <>
      <SignInProblem error={isNextStep ? null : (signIn.error ?? visit.error)} />
      {linking && !needsFactor && <p className="break">{authTexts.linking(linking.email, linking.provider)}</p>}
      {provider && provider !== linking?.provider && !needsFactor && (
        <Button wide variant={hasForm ? 'plain' : 'main'} busy={visit.isPending} onClick={() => visit.mutate('')}>
          Continue with {provider}
        </Button>
      )}
      {needsFactor && <CodeForm hasApp={factors.includes('totp')} {...form} />}
      {!needsFactor && hasForm && <PasswordForm known={linking?.email} {...form} />}
      {offersPasskey && !passkeyObstacle() && (
        <Button wide disabled={signIn.isPending} onClick={() => onAttempt('passkey')}>
          Use a passkey
        </Button>
      )}
      {!isUnderWay && !steps.requires_sso && <OrganizationForm next={next} />}
      {!hasForm && (
        <Button wide variant="quiet" onClick={() => setBreaksGlass(true)}>
          Break-glass administrator
        </Button>
      )}
      {isUnderWay && (
        <Button wide variant="quiet" onClick={() => signOut.mutate(undefined, { onSettled: () => location.reload() })}>
          Start again
        </Button>
      )}
      {!isUnderWay && visitors?.is_open && (
        <Link className="btn quiet wide" to="/sign-up" search={{ next }}>
          Create an account
        </Link>
      )}
      {!isUnderWay && visitors?.is_catalog_public && (
        <Link className="btn quiet wide" to="/catalogue">
          Browse the catalogue
        </Link>
      )}
      {!isUnderWay && !provider && !visitors?.is_open && <p className="small faint">{authTexts.firstAccount}</p>}
    </>
  )
}

export function SignInPage(): ReactElement {
  useTitle('Sign in')
  const { next = '/', failed } = useSearch({ from: '/sign-in' })
  const query = useQuery({ ...stepsQuery, placeholderData: (previous) => previous })
  return (
    <main className="sign-in" id="main">
      <div className="card sign-in-card">
        <div className="pad stack">
          <div className="logo sign-in-logo">
            <Logo />
            Anywhere
          </div>
          <h1>Sign in</h1>
          <QueryView query={query} what="the ways to sign in" skeleton={<Skeleton height="22rem" />}>
            {(steps) =>
              failed ? (
                <>
                  <SignInProblem error={toProblem(409, steps.failure ?? authTexts.expired)} />
                  <a className="btn wide" href={next}>
                    Go back
                  </a>
                </>
              ) : (
                <Steps steps={steps} next={next} />
              )
            }
          </QueryView>
        </div>
      </div>
    </main>
  )
}
