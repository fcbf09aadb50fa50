/** Fallback pages. */
import { type ErrorComponentProps, Link, useMatches, useRouter } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { PageHead } from '../components/page'
import { ProblemPanel } from '../components/problem-panel'
import { Empty } from '../components/states'
import { sharedTexts } from '../lib/texts'

export function NotFound(): ReactElement {
  const inShell = useMatches({ select: (matches) => matches.some((match) => match.routeId === '/app') })
  const page = (
    <PageHead
      title={sharedTexts.pageNotFound}
      lead="It may have moved, or the address has a typo."
      acts={
        <Link to="/" className="btn main-act">
          Go to Home
        </Link>
      }
    />
  )
  return inShell ? (
    page
  ) : (
    <main className="main" id="main">
      {page}
    </main>
  )
}

export function PageCrash({ error, reset }: ErrorComponentProps): ReactElement {
  const router = useRouter()
  return (
    <ProblemPanel
      problem={error}
      page
      onRetry={() => {
        reset()
        void router.invalidate()
      }}
    />
  )
}

export function NoOrganization(): ReactElement {
  return (
    <Empty title="You are not in an organization yet">
      Services and clusters belong to an organization.{' '}
      <Link to="/organizations">Create one or accept an invitation</Link>.
    </Empty>
  )
}
