/** The heading of the Inbox and its views. */

import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { ButtonLink } from '../../../components/button'
import { PageHead, Tabs } from '../../../components/page'
import { useLimit } from '../../../lib/limit'

export function InboxHead({ org }: { org: string }): ReactElement {
  if (useLimit()) return <PageHead title="Your requests" lead="Your requests that need approval." />
  return (
    <>
      <PageHead
        title="Inbox"
        lead="Alerts, and requests and model versions that are waiting for approval."
        acts={
          <ButtonLink to="/o/$org/settings/channels" params={{ org }}>
            Notification channels
          </ButtonLink>
        }
      />
      <Tabs label="Inbox">
        <Link to="/o/$org/inbox" params={{ org }} activeOptions={{ exact: true, includeSearch: false }}>
          All
        </Link>
        <Link to="/o/$org/inbox/approvals" params={{ org }}>
          Approvals
        </Link>
      </Tabs>
    </>
  )
}
