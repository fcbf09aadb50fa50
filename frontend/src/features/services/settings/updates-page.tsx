/** Automatic updates of a service, and the upgrade to its next major version. */
import type { ReactElement } from 'react'
import { isNotInstalled } from '../../../lib/services'
import { Policies } from '../automation/policies'
import { UpdatesCard } from '../components/updates-card'
import { useService } from '../use-service'
import { MajorUpgradeCard } from './major-upgrade-card'

export function UpdatesPage(): ReactElement {
  const { service, org } = useService()
  return (
    <Policies forms={[]}>
      <UpdatesCard service={service} org={org} />
      {!isNotInstalled(service) && <MajorUpgradeCard />}
    </Policies>
  )
}
