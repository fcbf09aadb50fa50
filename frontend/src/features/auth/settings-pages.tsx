/** Settings → Authentication and Administration → Sign-in. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { SignInAndMailHead } from '../../components/sign-in-and-mail-head'
import { Empty, QueryView } from '../../components/states'
import { useOrg, useRole } from '../../lib/session'
import { settingsQuery } from './api/settings'
import { MappingsCard } from './components/mappings-card'
import { ProviderCard } from './components/provider-card'
import { RecoveryCard } from './components/recovery-card'
import { RequirementsCard } from './components/requirements-card'
import { TestCard } from './components/test-card'

function Cards({ org }: { org: string }): ReactElement {
  return (
    <QueryView query={useQuery(settingsQuery(org))} what="the sign-in settings">
      {(settings) => (
        <div className="stack">
          <ProviderCard org={org} settings={settings} />
          {settings.provider && <TestCard org={org} settings={settings} />}
          {settings.provider && <MappingsCard org={org} settings={settings} />}
          {(org || settings.provider) && <RequirementsCard org={org} settings={settings} />}
          {!org && <RecoveryCard />}
        </div>
      )}
    </QueryView>
  )
}

export function AuthenticationPage(): ReactElement {
  const org = useOrg()
  if (useRole() === 'owner') return <Cards key={org} org={org} />
  return <Empty title="Only owners manage authentication">Your own second factor is under Account, Security.</Empty>
}

export function PortalSignInPage(): ReactElement {
  return (
    <>
      <SignInAndMailHead lead="How people sign in to this portal." />
      <Cards org="" />
    </>
  )
}
