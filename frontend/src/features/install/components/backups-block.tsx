/** Offers the backup storage with the install of a service that has volumes, while the organization has none. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactNode, useState } from 'react'
import { StorageDialog } from '../../../components/backup-storage-dialog'
import { Button } from '../../../components/button'
import { VerdictIcon } from '../../../components/icon'
import { backupStorageQuery, storageTexts } from '../../../lib/backup-storage'
import { useRole } from '../../../lib/session'
import { installTexts } from '../rules/texts'

export function BackupsBlock({ org }: { org: string }): ReactNode {
  const storage = useQuery(backupStorageQuery(org)).data
  const isOwner = useRole() === 'owner'
  const [dialog, setDialog] = useState<'unused' | 'open' | 'closed'>('unused')
  if (!storage || (storage.bucket && dialog === 'unused')) return null
  return (
    <div className="block">
      <h2 className="block-head">Backups</h2>
      {storage.bucket ? (
        <div className="note v-healthy" role="status">
          <VerdictIcon verdict="healthy" />
          <p className="grow break">
            Backups go to the bucket {storage.bucket}. Keep{' '}
            <Link to="/o/$org/settings/backup-storage" params={{ org }}>
              the recovery key
            </Link>{' '}
            outside the portal.
          </p>
        </div>
      ) : (
        <div className="note v-degraded">
          <VerdictIcon verdict="degraded" />
          <p className="grow">
            {installTexts.noBackupStorage} {!isOwner && storageTexts.ownerSets}
          </p>
          {isOwner && (
            <Button small onClick={() => setDialog('open')}>
              Set backup storage
            </Button>
          )}
        </div>
      )}
      {dialog === 'open' && <StorageDialog org={org} onClose={() => setDialog('closed')} />}
    </div>
  )
}
