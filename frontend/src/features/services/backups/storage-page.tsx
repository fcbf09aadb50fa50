/** The section of an organization's settings for its backup storage and the recovery key. */
import { useMutation, useQuery } from '@tanstack/react-query'
import { type ReactElement, useEffect, useState } from 'react'
import { StorageDialog } from '../../../components/backup-storage-dialog'
import { Button } from '../../../components/button'
import { CopyButton } from '../../../components/copy-button'
import { SectionHead } from '../../../components/page'
import { ProblemPanel } from '../../../components/problem-panel'
import { Empty, QueryView } from '../../../components/states'
import { backupStorageQuery, storageTexts } from '../../../lib/backup-storage'
import { useOrg, useRole } from '../../../lib/session'
import { revealRecoveryKey } from '../api/volume-backups'
import { backupTexts } from './rules/texts'

const SHOWN_MS = 30_000

function RecoveryKey({ org, isOwner }: { org: string; isOwner: boolean }): ReactElement {
  const { data: key, error, isPending, mutate, reset } = useMutation({ mutationFn: revealRecoveryKey, gcTime: 0 })
  useEffect(() => {
    if (!key) return
    const timer = setTimeout(reset, SHOWN_MS)
    return () => clearTimeout(timer)
  }, [key, reset])
  return (
    <section className="card" aria-labelledby="recovery-key">
      <header>
        <h2 id="recovery-key">Recovery key</h2>
        <span className="faint small">{key ? 'hidden again after 30 s' : 'access is recorded in the audit trail'}</span>
      </header>
      <div className="pad stack">
        <p className="dim">
          {storageTexts.recoveryKey} {!isOwner && 'Owners can see it.'}
        </p>
        {key && <code className="break">{key}</code>}
        {error && <ProblemPanel problem={error} alert />}
        {isOwner && (
          <div className="row">
            <Button small busy={isPending} onClick={() => (key ? reset() : mutate(org))}>
              {key ? 'Hide the key' : 'Show the key'}
            </Button>
            {key && <CopyButton text={key} label="Copy" />}
          </div>
        )}
      </div>
    </section>
  )
}

export function StoragePage(): ReactElement {
  const org = useOrg()
  const query = useQuery(backupStorageQuery(org))
  const isOwner = useRole() === 'owner'
  const [isSetting, setSetting] = useState(false)
  const empty = (
    <section className="card">
      <Empty
        title={storageTexts.none}
        action={
          isOwner && (
            <Button variant="main" onClick={() => setSetting(true)}>
              Set backup storage
            </Button>
          )
        }
      >
        {isOwner ? 'Use any S3 bucket, or an object store service.' : storageTexts.ownerSets}
      </Empty>
    </section>
  )
  return (
    <>
      <SectionHead title="Backup storage" lead={storageTexts.purpose} />
      <QueryView query={query} what="the backup storage" isEmpty={({ bucket }) => !bucket} empty={empty}>
        {({ endpoint, bucket, region, role }) => (
          <>
            <section className="card" aria-labelledby="bucket">
              <header>
                <h2 id="bucket">Bucket</h2>
                {isOwner && (
                  <Button small className="end" onClick={() => setSetting(true)}>
                    Change
                  </Button>
                )}
              </header>
              <dl className="pad kv">
                <dt>Endpoint</dt>
                <dd className="break">{endpoint}</dd>
                <dt>Name</dt>
                <dd className="break">{region ? `${bucket} (${region})` : bucket}</dd>
                <dt>Authentication</dt>
                <dd className="break">{role || 'Access keys'}</dd>
                <dt>Retention</dt>
                <dd>{backupTexts.retention}</dd>
              </dl>
            </section>
            <RecoveryKey org={org} isOwner={isOwner} />
          </>
        )}
      </QueryView>
      {isSetting && <StorageDialog org={org} onClose={() => setSetting(false)} />}
    </>
  )
}
