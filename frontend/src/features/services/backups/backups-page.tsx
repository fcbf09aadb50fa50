/** A service's backups: their settings, the ones that exist, and restoring one. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Backups, Procedure } from '../../../api/types'
import { Button } from '../../../components/button'
import { Empty, QueryView, Skeleton, SkeletonCard } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { Instant, TimeAgo } from '../../../components/time'
import { bindableLabel, bindableQuery } from '../../../lib/bindable'
import { count } from '../../../lib/format'
import { isActive } from '../../../lib/operations'
import { useMayChange, useMayOperate } from '../../../lib/session'
import { proceduresQuery } from '../api/procedures'
import { backupsQuery, protectionQuery } from '../api/protection'
import { offersVolumeBackups } from '../rules/protection'
import { protectionTexts, serviceTexts } from '../rules/texts'
import { useDialog } from '../use-dialog'
import { useService } from '../use-service'
import { BackupSettingsDialog } from './backup-settings-dialog'
import { RestoreDialog } from './restore-dialog'
import { scheduleText } from './rules/schedule'
import { backupTexts } from './rules/texts'
import { VolumeBackupsSection } from './volume-backups'

/** The button of a procedure; none where the service does not offer it or the user may not run it. */
function RunButton({ name, isMain }: { name: Procedure['name']; isMain?: boolean }): ReactElement | null {
  const { service } = useService()
  const { open } = useDialog()
  const mayRun = useMayOperate() && service.state === 'present'
  const { data } = useQuery({ ...proceduresQuery(service.id), enabled: mayRun })
  const procedure = data?.results.find((one) => one.name === name)
  if (!procedure || !mayRun) return null
  return (
    <Button
      small
      variant={isMain ? 'main' : 'plain'}
      disabled={isActive(service.operation)}
      onClick={() => open({ run: name })}
    >
      {procedure.title}
    </Button>
  )
}

function Settings({ backups }: { backups: Backups }): ReactElement {
  const { service, org } = useService()
  const { open } = useDialog()
  const mayChange = useMayChange()
  const { data } = useQuery(bindableQuery(org, backups.destination ? service.cluster.id : null, service.namespace))
  const store = data?.find((each) => each.secret === backups.destination)
  return (
    <section className="card" aria-labelledby="backup-settings">
      <header>
        <h2 id="backup-settings">Schedule and destination</h2>
        {mayChange && (
          <Button small className="end" onClick={() => open({ do: 'backups' })}>
            Change
          </Button>
        )}
      </header>
      <dl className="pad kv">
        <dt>Schedule</dt>
        <dd>{backups.state === 'scheduled' ? scheduleText(backups.schedule) : 'None: on demand only'}</dd>
        {backups.destination && (
          <>
            <dt>Object store</dt>
            <dd>{store ? bindableLabel(store) : <code>{backups.destination}</code>}</dd>
          </>
        )}
        {backups.keep !== null && (
          <>
            <dt>Retention</dt>
            <dd>The newest {count(backups.keep, 'backup')}</dd>
          </>
        )}
      </dl>
    </section>
  )
}

/** The newest backup is restored to the latest state: a time would fail if nothing was written after it. */
function BackupList({ backups, isSecondary }: { backups: Backups; isSecondary: boolean }): ReactElement {
  const { service, org } = useService()
  const query = useQuery(backupsQuery(service.id))
  const mayChange = useMayChange()
  const [restoring, setRestoring] = useState<string | null>(null)
  const { restore } = backups
  return (
    <section className="card" aria-labelledby="backup-list">
      <header>
        <h2 id="backup-list">{isSecondary ? 'Package backups' : 'Recent backups'}</h2>
        {!mayChange && <span className="small dim">Owners and members can restore.</span>}
        {mayChange && isActive(service.operation) && <span className="small dim">{serviceTexts.busy}</span>}
        <span className="end row">
          {!restore && <RunButton name="restore" />}
          {restore && mayChange && (
            <Button small onClick={() => setRestoring('')}>
              Restore as a new service
            </Button>
          )}
          <RunButton name="backup" isMain={!isSecondary} />
        </span>
      </header>
      {!backups.paths && <p className="pad dim">On demand only. {backups.summary}</p>}
      <QueryView
        query={query}
        what="the backups"
        skeleton={
          <div className="pad">
            <Skeleton height="6rem" />
          </div>
        }
      >
        {({ results, is_complete, problem }) => (
          <>
            {(problem || (!is_complete && backups.schedule)) && (
              <p className="pad dim break">
                {problem} {backupTexts.onRecord}
              </p>
            )}
            {results.length === 0 ? (
              <Empty title={is_complete ? backupTexts.noneYet : 'No backup on record'}>
                {is_complete && 'Nothing can be restored until the first backup is complete.'}
              </Empty>
            ) : (
              <table className="flat">
                <TableHead columns={['Taken', 'Age', 'Details']} />
                <tbody>
                  {results.map(({ at, detail }, index) => (
                    <tr key={at}>
                      <td>
                        <Instant at={at} />
                      </td>
                      <td>
                        <TimeAgo at={at} />
                      </td>
                      <td data-l="Details" className="break dim">
                        {detail}
                      </td>
                      <td className="right">
                        {restore && mayChange && (restore.time || index === 0) && (
                          <Button small onClick={() => setRestoring(index === 0 ? '' : at)}>
                            Restore
                          </Button>
                        )}
                      </td>
                    </tr>
                  ))}
                </tbody>
              </table>
            )}
          </>
        )}
      </QueryView>
      {restore && restoring !== null && (
        <RestoreDialog
          service={service}
          org={org}
          restore={restore}
          at={restoring}
          onClose={() => setRestoring(null)}
        />
      )}
    </section>
  )
}

function Offered({ backups, isSecondary }: { backups: Backups; isSecondary: boolean }): ReactElement {
  const { service, org } = useService()
  const { opened, open, close } = useDialog()
  const isPresent = service.state === 'present'
  const mayChange = useMayChange() && isPresent
  const turnOn = (
    <Button variant="main" onClick={() => open({ do: 'backups' })}>
      Turn on backups
    </Button>
  )
  return (
    <>
      {backups.state === 'off' ? (
        !isSecondary && (
          <section className="card">
            <Empty title={backupTexts.off(service.name)} action={mayChange && turnOn}>
              {protectionTexts.backupsOff} {!mayChange && isPresent && 'Owners and members can turn them on.'}
            </Empty>
          </section>
        )
      ) : (
        <>
          <BackupList backups={backups} isSecondary={isSecondary} />
          {isPresent && backups.paths && <Settings backups={backups} />}
        </>
      )}
      {opened.do === 'backups' && mayChange && backups.paths && (
        <BackupSettingsDialog service={service} org={org} backups={backups} paths={backups.paths} onClose={close} />
      )}
    </>
  )
}

export function BackupsPage(): ReactElement {
  const { service } = useService()
  const query = useQuery(protectionQuery(service.id))
  return (
    <QueryView query={query} what="the backups" skeleton={<SkeletonCard lines={5} />}>
      {(protection) => {
        const { volume_backups } = protection
        const isRefused = volume_backups.is_continuous && volume_backups.state === 'unsupported'
        const backups = isRefused && protection.backups?.state === 'off' ? null : protection.backups
        const hasVolumeBackups = offersVolumeBackups(protection)
        const own = backups && <Offered backups={backups} isSecondary={hasVolumeBackups} />
        return (
          <>
            {hasVolumeBackups ? <VolumeBackupsSection>{own}</VolumeBackupsSection> : own}
            {backups && !hasVolumeBackups && <p className="dim">{volume_backups.detail}</p>}
            {!backups && !hasVolumeBackups && (
              <section className="card">
                <Empty title={backupTexts.off(service.name)}>
                  {volume_backups.detail || protectionTexts.backupsNotOffered}
                </Empty>
              </section>
            )}
          </>
        )
      }}
    </QueryView>
  )
}
