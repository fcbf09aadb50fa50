/** Offers the backup storage with the install of a service that has volumes, while the organization has none. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactNode, useState } from 'react'
import type { Cluster } from '../../../api/types'
import { StorageDialog } from '../../../components/backup-storage-dialog'
import { Button } from '../../../components/button'
import { VerdictIcon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { backupStorageQuery, storageTexts } from '../../../lib/backup-storage'
import { useRole } from '../../../lib/session'
import { usePracticeStorage } from '../api/practice-storage'
import { installTexts } from '../rules/texts'

export function BackupsBlock({ org, cluster }: { org: string; cluster: Cluster | undefined }): ReactNode {
  const storage = useQuery(backupStorageQuery(org)).data
  const isOwner = useRole() === 'owner'
  const [dialog, setDialog] = useState<'unused' | 'open' | 'closed'>('unused')
  const simulate = usePracticeStorage(org)
  const isSimulated = cluster?.has_simulated_storage
  const isSet = isSimulated || storage?.bucket
  if (!storage || (isSet && dialog === 'unused' && simulate.isIdle)) return null
  return (
    <div className="block">
      <h2 className="block-head">Backups</h2>
      {isSet ? (
        <div className="note v-healthy" role="status">
          <VerdictIcon verdict="healthy" />
          <p className="grow break">
            {isSimulated ? (
              installTexts.simulatedStorage
            ) : (
              <>
                Backups go to the bucket {storage.bucket}. Keep{' '}
                <Link to="/o/$org/settings/backup-storage" params={{ org }}>
                  the recovery key
                </Link>{' '}
                outside the portal.
              </>
            )}
          </p>
        </div>
      ) : (
        <div className="note v-degraded">
          <VerdictIcon verdict="degraded" />
          <div className="grow stack" style={{ '--gap': 'var(--aw-2)' }}>
            <p>
              {installTexts.noBackupStorage} {!isOwner && storageTexts.ownerSets}
            </p>
            {isOwner && (
              <div className="row">
                {cluster?.is_practice && (
                  <Button small busy={simulate.isPending} onClick={() => simulate.mutate(cluster.id)}>
                    Use a simulated store
                  </Button>
                )}
                <Button small onClick={() => setDialog('open')}>
                  Set backup storage
                </Button>
              </div>
            )}
          </div>
        </div>
      )}
      {simulate.error && <ProblemPanel problem={simulate.error} alert />}
      {dialog === 'open' && <StorageDialog org={org} onClose={() => setDialog('closed')} />}
    </div>
  )
}
