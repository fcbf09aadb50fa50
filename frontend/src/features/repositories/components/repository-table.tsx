/** The repositories: contents, last refresh status, and a refresh that shows its result. */
import { type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Repository } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { Menu } from '../../../components/menu'
import { TableHead } from '../../../components/table-head'
import { Since, TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { count } from '../../../lib/format'
import { useMayChange, useRole } from '../../../lib/session'
import { useRepositories } from '../api/repositories'
import { reportLines } from '../rules/repository'
import { repositoryTexts } from '../rules/texts'
import { Refusals } from './refusals'

function State({ row }: { row: Repository }): ReactElement {
  if (row.error)
    return (
      <div>
        <Verdict verdict="failed">{row.error.title}</Verdict>
        <div className="small dim break">{row.error.detail}</div>
        {row.refreshed_at && (
          <div className="small dim">
            Its packages have not been refreshed <Since at={row.refreshed_at} />.
          </div>
        )}
      </div>
    )
  if (!row.refreshed_at) return <Verdict verdict="progressing">First refresh running</Verdict>
  if (row.state === 'kept')
    return (
      <div>
        <Verdict verdict="degraded">Previous index kept</Verdict>
        <div className="small dim break">{row.report.kept}</div>
      </div>
    )
  return (
    <Verdict verdict="healthy">
      <span>
        {repositoryTexts.refreshed} <TimeAgo at={row.refreshed_at} />
      </span>
    </Verdict>
  )
}

function tagsOf(row: Repository, org: string): string[] {
  return [
    row.everybody ? 'for everybody' : '',
    row.organization === org ? '' : `of ${row.organization}`,
    row.signed_in ? 'private' : '',
    row.mirror ? 'via a mirror' : '',
    row.checks ? 'signatures verified' : '',
  ].filter(Boolean)
}

function Row({
  org,
  row,
  onEdit,
  onRemove,
}: {
  org: string
  row: Repository
  onEdit: () => void
  onRemove: () => void
}): ReactElement {
  const { refresh } = useRepositories(org)
  const mayChange = useMayChange()
  const isOwner = useRole() === 'owner'
  const isOwn = row.organization === org
  const message = refresh.error
    ? asProblem(refresh.error).detail
    : refresh.data
      ? reportLines(refresh.data).join(', ')
      : ''
  return (
    <tr>
      <td className="break" style={{ minWidth: '14rem' }}>
        <b>{row.name}</b>{' '}
        {tagsOf(row, org).map((tag) => (
          <span className="tag" key={tag}>
            {tag}
          </span>
        ))}
        <div className="small dim">{row.url}</div>
      </td>
      <td data-l="Packages" className="num">
        <div>
          {row.report.packages}
          <div className="small dim">{count(row.report.versions, 'version')}</div>
        </div>
      </td>
      <td data-m="State">
        <div>
          <State row={row} />
          <Refusals report={row.report} />
          <div role="status" className="small">
            {refresh.isPending ? 'Refreshing the repository' : message && repositoryTexts.found(message)}
          </div>
        </div>
      </td>
      <td className="right">
        {isOwn && mayChange && (
          <span className="row end-row nowrap-row">
            {row.state === 'kept' && (
              <Button
                small
                busy={refresh.isPending}
                aria-label={`Accept the new index of ${row.name}`}
                onClick={() => refresh.mutate({ id: row.id, accept: true })}
              >
                Accept
              </Button>
            )}
            <Button
              small
              busy={refresh.isPending}
              aria-label={`Refresh ${row.name}`}
              onClick={() => refresh.mutate({ id: row.id })}
            >
              Refresh
            </Button>
            {isOwner && (
              <Menu
                label={`More for ${row.name}`}
                items={[
                  { label: 'Edit', icon: 'edit', onSelect: onEdit },
                  { label: 'Remove', icon: 'trash', danger: true, onSelect: onRemove },
                ]}
              />
            )}
          </span>
        )}
      </td>
    </tr>
  )
}

export function RepositoryTable({
  org,
  rows,
  onEdit,
}: {
  org: string
  rows: Repository[]
  onEdit: (row: Repository) => void
}): ReactElement {
  const { remove } = useRepositories(org)
  const [leaving, setLeaving] = useState<Repository | null>(null)
  return (
    <section className="card" aria-label="Repositories">
      <table className="flat">
        <TableHead columns={['Repository', 'Packages', 'State']} />
        <tbody>
          {rows.map((row) => (
            <Row key={row.id} org={org} row={row} onEdit={() => onEdit(row)} onRemove={() => setLeaving(row)} />
          ))}
        </tbody>
      </table>
      {leaving && (
        <ConfirmDialog
          title={`Remove ${leaving.name}`}
          opened
          danger
          verb="Remove"
          busy={remove.isPending}
          problem={remove.error}
          onClose={() => {
            remove.reset()
            setLeaving(null)
          }}
          onConfirm={() => remove.mutate(leaving.id, { onSuccess: () => setLeaving(null) })}
        >
          <p>Its packages are removed from the catalogue. Services installed from it keep running with their charts.</p>
        </ConfirmDialog>
      )}
    </section>
  )
}
