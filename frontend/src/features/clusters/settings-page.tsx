/** The Settings tab of a cluster: its name, its credential, and removing it. */
import type { ReactElement } from 'react'
import { AutomationSwitchCard } from '../../components/automation-switch'
import { useOrg } from '../../lib/session'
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
      {!cluster.is_practice && (
        <SettingCard title="Credential" verb="Replace credential" dialog="credential">
          Replace it when it has expired, or to update the permissions of its account.
        </SettingCard>
      )}
      <AutomationSwitchCard org={org} cluster={cluster.id} />
      <SettingCard title="Danger zone" verb="Remove" dialog="remove">
        Remove this cluster from Anywhere.
      </SettingCard>
    </>
  )
}
