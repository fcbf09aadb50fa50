/** The user's profile and API tokens. */
import type { ReactElement } from 'react'
import { PageHead } from '../../components/page'
import { useMe, useOrg, useRole } from '../../lib/session'
import { ProfileCard } from './components/profile-card'
import { TokensCard } from './components/tokens-card'

export function AccountPage(): ReactElement {
  const org = useOrg()
  const me = useMe()
  const role = useRole()
  const name = me.organizations.find((each) => each.slug === org)?.name ?? org
  return (
    <>
      <PageHead title="Account and tokens" lead={role ? `You are ${role} of ${name}.` : undefined} />
      <ProfileCard />
      <TokensCard />
    </>
  )
}
