/** The backups of a service in the organization's storage, with their drills. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, type ReactNode, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { VolumeBackups } from '../../../api/types'
import { StorageDialog } from '../../../components/backup-storage-dialog'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { ProblemPanel } from '../../../components/problem-panel'
import { Empty, QueryView, SkeletonCard } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { Instant } from '../../../components/time'
import { backupStorageQuery, storageTexts } from '../../../lib/backup-storage'
import { bytes, fullTime } from '../../../lib/format'
import { isActive } from '../../../lib/operations'
import { useMayChange, useMayOperate, useRole } from '../../../lib/session'
import { protectionQuery } from '../api/protection'
import { type BackupAction, useBackupAction, volumeBackupsQuery } from '../api/volume-backups'
import { useService } from '../use-service'
import { DownloadCard } from './download-card'
import { DrillResult } from './drill-result'
import { HooksDialog } from './hooks-dialog'
import { RestoreVolumesDialog } from './restore-volumes-dialog'
import { scheduleText } from './rules/schedule'
import { backupTexts } from './rules/texts'
import { ScheduleDialog } from './schedule-dialog'

const TOGETHER_MS = 15 * 60_000
const verbs = { 'turn-on': 'Turn on', 'turn-off': 'Turn off' }

/** The volumes of one run begin a little apart: a row is restored with the others of its run, not of the next. */
export function restoreTime(rows: VolumeBackups['results'], index: number): string {
  const run = rows.slice(index, index + 1)
  for (const newer of rows.slice(0, index).reverse()) {
    const isApart = run.some(
      (one) => one.volume === newer.volume || Date.parse(newer.taken_at) - Date.parse(one.taken_at) > TOGETHER_MS,
    )
    if (isApart) break
    run.push(newer)
  }
  return run.at(-1)?.taken_at ?? ''
}

function Rows({ rows, isContinuous }: { rows: VolumeBackups['results']; isContinuous: boolean }): ReactElement {
  const mayChange = useMayChange()
  const { service, org } = useService()
  const [at, setAt] = useState<string | null>(null)
  return (
    <>
      <table className="flat">
        <TableHead columns={['Taken', ...(isContinuous ? [] : ['Volume']), 'Size', 'Test restore']} />
        <tbody>
          {rows.map((row, index) => (
            <tr key={row.snapshot}>
              <td>
                <Instant at={row.taken_at} />
                {row.warnings?.map((warning) => (
                  <small key={warning} className="block-line break">
                    <b>Warning:</b> {warning}
                  </small>
                ))}
              </td>
              {!isContinuous && (
                <td data-l="Volume" className="break">
                  {row.volume}
                </td>
              )}
              <td data-l="Size">{bytes(row.bytes)}</td>
              <td data-l="Test restore" className="break">
                <DrillResult {...row} at={row.drilled_at} />
              </td>
              <td className="right">
                {mayChange && (
                  <Button small onClick={() => setAt(isContinuous && index === 0 ? '' : restoreTime(rows, index))}>
                    Restore
                  </Button>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {at !== null && (
        <RestoreVolumesDialog
          service={service}
          org={org}
          at={at}
          isContinuous={isContinuous}
          onClose={() => setAt(null)}
        />
      )}
    </>
  )
}

function Windows({
  windows,
  isWritten,
}: {
  windows: NonNullable<VolumeBackups['windows']>
  isWritten: boolean
}): ReactElement {
  return (
    <div className="pad">
      {windows.map(({ start, end }) => (
        <p key={start}>
          You can restore to any time from {fullTime(start)} to {fullTime(end)}.
        </p>
      ))}
      {isWritten && <p className="dim">{backupTexts.continuous}</p>}
    </div>
  )
}

function Cards({
  status,
  results,
  operation,
  takes_hooks,
  windows = [],
  can_download,
  is_simulated,
}: VolumeBackups): ReactElement {
  const { service, org } = useService()
  const storage = useQuery(backupStorageQuery(org)).data
  const days = useQuery(protectionQuery(service.id)).data?.backups?.keep
  const isOwner = useRole() === 'owner'
  const mayRun = useMayOperate() && service.state === 'present'
  const mayAct = useMayChange() && service.state === 'present'
  const [dialog, setDialog] = useState<'restore' | 'storage' | 'schedule' | 'hooks' | BackupAction | null>(null)
  const act = useBackupAction(service.id)
  const isContinuous = Boolean(status.is_continuous)
  const givesWay = (action: BackupAction) =>
    !operation?.requested_by && (operation?.kind === 'drill' || action === 'back-up')
  const button = (action: BackupAction, label: string, variant: 'main' | 'plain' = 'plain') =>
    (action.startsWith('turn') ? mayAct : mayRun) && (
      <Button
        small
        variant={variant}
        disabled={act.isPending || (isActive(operation) && !givesWay(action))}
        onClick={() => (isContinuous && action.startsWith('turn') ? setDialog(action) : act.mutate(action))}
      >
        {label}
      </Button>
    )
  const setStorage = isOwner && (
    <Button variant="main" onClick={() => setDialog('storage')}>
      Set backup storage
    </Button>
  )
  return (
    <>
      <section className="card" aria-labelledby="volume-backups">
        <header>
          <h2 id="volume-backups">{isContinuous ? 'Continuous backups' : 'Volume backups'}</h2>
          <span className="end row">
            {results.length > 0 && (status.state === 'on' || !isContinuous) && button('drill', 'Test restore')}
            {status.state === 'on' && button('back-up', 'Back up now', 'main')}
            {status.state === 'off' && button('turn-on', 'Turn on backups', 'main')}
          </span>
        </header>
        {act.error && <ProblemPanel problem={asProblem(act.error)} alert />}
        {status.detail && <p className="pad break">{status.detail}</p>}
        {windows.length > 0 && <Windows windows={windows} isWritten={status.state === 'on' && !status.detail} />}
        {status.note && <p className="pad">{status.note}</p>}
        {service.cluster.is_practice && results.length > 0 && <p className="pad dim">{backupTexts.simulated}</p>}
        {operation && isActive(operation) && (
          <p className="pad" role="status">
            In progress:{' '}
            <Link to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
              {operation.summary}
            </Link>
          </p>
        )}
        {results.length > 0 ? (
          <Rows rows={results} isContinuous={isContinuous} />
        ) : (
          <Empty title={backupTexts.off(service.name)} action={status.state === 'no_storage' && setStorage}>
            {status.state === 'no_storage'
              ? storageTexts.ownerSets
              : backupTexts[isContinuous ? 'continuousOffer' : 'offer']}
          </Empty>
        )}
      </section>
      {(is_simulated || storage?.bucket) && service.state === 'present' && (
        <section className="card" aria-labelledby="backup-storage">
          <header>
            <h2 id="backup-storage">Schedule and storage</h2>
            <span className="end row">
              {status.state === 'on' && button('turn-off', 'Turn off')}
              {takes_hooks && mayAct && (
                <Button small onClick={() => setDialog('hooks')}>
                  Hooks
                </Button>
              )}
              {status.state === 'on' && mayAct && (
                <Button small onClick={() => setDialog('schedule')}>
                  Change the schedule
                </Button>
              )}
            </span>
          </header>
          <dl className="pad kv">
            <dt>Schedule</dt>
            <dd>{status.state === 'on' ? `${scheduleText(status.schedule)}, with a weekly test restore` : 'Off'}</dd>
            <dt>Retention</dt>
            <dd className="row">
              <span>{isContinuous ? backupTexts.continuousRetention(days) : backupTexts.retention}</span>
              {isContinuous && mayAct && results.length > 0 && (
                <Button small onClick={() => setDialog('restore')}>
                  Restore to a point in time
                </Button>
              )}
            </dd>
            <dt>Storage</dt>
            <dd className="break">
              {is_simulated ? (
                'Simulated, like the rest of the sample'
              ) : (
                <Link to="/o/$org/settings/backup-storage" params={{ org }}>
                  {`${storage?.endpoint}/${storage?.bucket}`}
                </Link>
              )}
            </dd>
          </dl>
        </section>
      )}
      {can_download && <DownloadCard />}
      {dialog === 'restore' && (
        <RestoreVolumesDialog
          service={service}
          org={org}
          at={windows.at(-1)?.end ?? results[0]?.taken_at}
          isContinuous
          onClose={() => setDialog(null)}
        />
      )}
      {dialog === 'storage' && <StorageDialog org={org} onClose={() => setDialog(null)} />}
      {dialog === 'hooks' && <HooksDialog id={service.id} onClose={() => setDialog(null)} />}
      {(dialog === 'turn-on' || dialog === 'turn-off') && (
        <ConfirmDialog
          title={`${verbs[dialog]} the backups of ${service.name}?`}
          opened
          verb={verbs[dialog]}
          busy={act.isPending}
          onClose={() => setDialog(null)}
          onConfirm={() => act.mutate(dialog, { onSettled: () => setDialog(null) })}
        >
          <p>{backupTexts.restarts}</p>
        </ConfirmDialog>
      )}
      {dialog === 'schedule' && (
        <ScheduleDialog id={service.id} schedule={status.schedule} onClose={() => setDialog(null)} />
      )}
    </>
  )
}

/** `children` follow once it has loaded, so that they do not move. */
export function VolumeBackupsSection({ children }: { children: ReactNode }): ReactElement {
  const { service, org } = useService()
  const storage = useQuery(backupStorageQuery(org))
  const query = useQuery(volumeBackupsQuery(service.id))
  return (
    <QueryView query={query} what="the backups" skeleton={<SkeletonCard lines={5} />}>
      {(backups) =>
        !storage.isLoading && (
          <>
            <Cards {...backups} />
            {children}
          </>
        )
      }
    </QueryView>
  )
}
