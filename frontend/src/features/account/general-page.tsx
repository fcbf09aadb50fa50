/** The general settings of an organization: its name, who may open consoles, approvals, and whether policies act. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { AutomationSwitchCard } from '../../components/automation-switch'
import { OwnersOnly } from '../../components/owners-only'
import { QueryView } from '../../components/states'
import { useOrg } from '../../lib/session'
import { organizationQuery } from './api/organizations'
import { ApprovalsCard } from './components/approvals-card'
import { ConsolesCard } from './components/consoles-card'
import { DeleteCard } from './components/delete-card'
import { NameCard } from './components/name-card'

export function GeneralPage(): ReactElement {
  const org = useOrg()
  return (
    <QueryView query={useQuery(organizationQuery(org))} what="the organization">
      {(organization) => (
        <>
          <NameCard key={org} organization={organization} />
          <ConsolesCard org={org} />
          <ApprovalsCard organization={organization} />
          <AutomationSwitchCard org={org} />
          <OwnersOnly>
            <DeleteCard org={org} />
          </OwnersOnly>
        </>
      )}
    </QueryView>
  )
}
