/** The backups of all services of the organization, also of uninstalled ones. */
import '../../../styles/ops.css'
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { Link, useSearch } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { BackupSummary, VerdictName } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { VerdictIcon } from '../../../components/icon'
import { PageHead } from '../../../components/page'
import { ProblemPanel } from '../../../components/problem-panel'
import { Empty, Loading, ShowMore, SkeletonCard } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { backupStorageQuery, storageTexts } from '../../../lib/backup-storage'
import { useLastError } from '../../../lib/last-error'
import { useMayChange, useOrg, useRole } from '../../../lib/session'
import { backupSummariesQuery } from '../api/volume-backups'
import { DrillResult } from './drill-result'
import { RestoreVolumesDialog } from './restore-volumes-dialog'
import { backupTexts } from './rules/texts'

const states: Record<BackupSummary['state'], [VerdictName, string]> = {
  on: ['healthy', 'On'],
  own: ['healthy', 'On, to a bound object store'],
  none_yet: ['degraded', 'On, none taken yet'],
  failing: ['failed', 'Failing'],
  off: ['degraded', 'Off'],
  uninstalled: ['suspended', 'Uninstalled'],
}

function Row({ row, org, onRestore }: { row: BackupSummary; org: string; onRestore: () => void }): ReactElement {
  const { service, state, detail, note, last_at, can_restore, drill } = row
  const [verdict, word] = states[state]
  const tab = { to: '/o/$org/services/$id/backups', params: { org, id: service.id } } as const
  const mayChange = useMayChange()
  return (
    <tr>
      <td className="break">
        <Link {...tab}>
          <b>{service.name}</b>
        </Link>
        <small className="block-line dim">
          {service.title} on {service.cluster.name}
          {service.cluster.is_practice && ' (simulated)'}
        </small>
      </td>
      <td data-l="Backups" className="break">
        <div>
          <Verdict verdict={verdict}>{word}</Verdict>
          {detail && <small className="block-line dim">{detail}</small>}
          {note && <small className="block-line dim">{note}</small>}
        </div>
      </td>
      <td data-l="Last backup">
        {last_at ? <TimeAgo at={last_at} /> : <span className="dim">{state === 'own' ? 'See its list' : 'None'}</span>}
      </td>
      <td data-l="Test restore">
        <DrillResult {...drill} />
      </td>
      <td className="right">
        {mayChange && can_restore && (
          <Button small aria-label={`Restore ${service.name}`} onClick={onRestore}>
            Restore
          </Button>
        )}
        {mayChange && !can_restore && (
          <ButtonLink small {...tab}>
            {state === 'off' && !detail ? 'Set up backups' : 'Open backups'}
          </ButtonLink>
        )}
      </td>
    </tr>
  )
}

function NoStorage({ org, hasSimulated }: { org: string; hasSimulated: boolean }): ReactElement {
  const isOwner = useRole() === 'owner'
  return (
    <div className="note v-degraded">
      <VerdictIcon verdict="degraded" />
      <p className="grow">
        <b>{hasSimulated ? storageTexts.simulated : storageTexts.none}.</b> {storageTexts.ownerSets}
      </p>
      {isOwner && (
        <ButtonLink variant="main" to="/o/$org/settings/backup-storage" params={{ org }}>
          Set backup storage
        </ButtonLink>
      )}
    </div>
  )
}

export function BackupsOverviewPage(): ReactElement {
  const org = useOrg()
  const { restore } = useSearch({ from: '/app/o/$org/backups' })
  const query = useInfiniteQuery(backupSummariesQuery(org))
  const storage = useQuery(backupStorageQuery(org))
  const error = useLastError(query)
  const [chosen, setChosen] = useState<BackupSummary | null>(null)
  const all = query.data?.pages.flatMap((page) => page.results) ?? []
  const rows = restore ? all.filter((row) => row.can_restore || row.state === 'own') : all
  const isLoaded = query.data !== undefined && !storage.isLoading
  return (
    <>
      <PageHead title="Backups" lead={restore ? backupTexts.chooseOne : backupTexts.overview} />
      {error !== null && !query.data && <ProblemPanel problem={error} onRetry={() => void query.refetch()} />}
      {!isLoaded && error === null && (
        <Loading what="backups" onRetry={() => void query.refetch()}>
          <SkeletonCard lines={5} />
        </Loading>
      )}
      {isLoaded && storage.data?.bucket === '' && (
        <NoStorage org={org} hasSimulated={all.some((row) => row.state !== 'off' && row.service.cluster.is_practice)} />
      )}
      {isLoaded && (
        <section className="card">
          {rows.length > 0 ? (
            <table className="flat">
              <TableHead columns={['Service', 'Backups', 'Last backup', 'Test restore']} />
              <tbody>
                {rows.map((row) => (
                  <Row key={row.service.id} row={row} org={org} onRestore={() => setChosen(row)} />
                ))}
              </tbody>
            </table>
          ) : (
            !query.hasNextPage && (
              <Empty title={restore ? backupTexts.nothingToRestore : backupTexts.noData}>
                Services with volumes are listed here, and stay while they have backups.
              </Empty>
            )
          )}
          <ShowMore query={query} />
        </section>
      )}
      {chosen && (
        <RestoreVolumesDialog
          service={chosen.service}
          isContinuous={chosen.is_continuous}
          org={org}
          onClose={() => setChosen(null)}
        />
      )}
    </>
  )
}
