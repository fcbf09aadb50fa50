/** The Settings tab of a cluster: its name, its credential, who may use it, and removing it. */
import type { ReactElement } from 'react'
import { AutomationSwitchCard } from '../../components/automation-switch'
import { ButtonLink } from '../../components/button'
import { useOrg } from '../../lib/session'
import { AppDomainCard } from './components/app-domain-card'
import { ApprovalRuleCard } from './components/approval-rule-card'
import { MirrorsCard } from './components/mirrors-card'
import { SettingCard } from './components/setting-card'
import { useCluster } from './use-cluster'

export function SettingsPage(): ReactElement {
  const { cluster } = useCluster()
  const org = useOrg()
  return (
    <>
      <SettingCard title="Name" verb="Rename" dialog="rename">
        Lists and commands call this cluster <b>{cluster.name}</b>.
      </SettingCard>
      {!cluster.is_practice && !cluster.is_guest && (
        <SettingCard title="Credential" verb="Replace credential" dialog="credential">
          Replace it when it has expired, or to update the permissions of its account.
        </SettingCard>
      )}
      <AppDomainCard cluster={cluster} />
      <MirrorsCard cluster={cluster} />
      <ApprovalRuleCard cluster={cluster} />
      {!cluster.is_practice && (
        <section className="card" aria-labelledby="sharing">
          <header>
            <h2 id="sharing">Sharing</h2>
          </header>
          <div className="pad stack">
            <p className="dim">
              {cluster.is_guest
                ? 'Its host sets your quota and issues the credential.'
                : 'Offer namespaces of this cluster to other organizations, each with a quota.'}
            </p>
            <div className="row">
              <ButtonLink to="/o/$org/settings/quotas" params={{ org }}>
                Open Quotas
              </ButtonLink>
            </div>
          </div>
        </section>
      )}
      <AutomationSwitchCard org={org} cluster={cluster.id} />
      <SettingCard title="Danger zone" verb="Remove" dialog="remove">
        Remove this cluster from Anywhere.
      </SettingCard>
    </>
  )
}
