/** The heading of Activity and its views. */

import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { PageHead, Tabs } from '../../../components/page'
import { useLimit } from '../../../lib/limit'

export function ActivityHead({ org }: { org: string }): ReactElement {
  if (useLimit()) return <PageHead title="Operations" lead="What was done in your environment, and how it ended." />
  return (
    <>
      <PageHead title="Activity" lead="Who did what and when, and how it ended. Secrets are never recorded." />
      <Tabs label="Activity">
        <Link to="/o/$org/activity" params={{ org }} activeOptions={{ exact: true, includeSearch: false }}>
          Audit trail
        </Link>
        <Link to="/o/$org/activity/operations" params={{ org }}>
          Operations
        </Link>
      </Tabs>
    </>
  )
}
