/** Stands in for an organization's pages until the session meets its requirements. */
import type { ReactElement } from 'react'
import { Button, ButtonLink } from '../../components/button'
import { PageHead } from '../../components/page'
import { useVisitProvider } from './api/sign-in'
import { SignInProblem } from './components/sign-in-problem'

export default function RequirementPage({ org, needs }: { org: string; needs: string[] }): ReactElement {
  const visit = useVisitProvider('link')
  if (!needs.includes('sso'))
    return (
      <PageHead
        title="This organization requires a second factor"
        lead="Add a passkey or an authenticator app to your account to go on."
        acts={
          <ButtonLink variant="main" to="/account/security">
            Add a second factor
          </ButtonLink>
        }
      />
    )
  return (
    <>
      <PageHead
        title="This organization requires single sign-on"
        lead="Sign in at its identity provider to go on."
        acts={
          <Button variant="main" busy={visit.isPending} onClick={() => visit.mutate(org)}>
            Continue with single sign-on
          </Button>
        }
      />
      <SignInProblem error={visit.error} />
    </>
  )
}
