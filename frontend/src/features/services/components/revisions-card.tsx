/** The revisions of a service; a rollback shows its plan first. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { Revision, Service } from '../../../api/types'
import { Button } from '../../../components/button'
import { Empty, QueryView, SkeletonCard } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { kindLabel } from '../../../lib/operations'
import { historyQuery } from '../../../lib/revisions'
import { useMayChange } from '../../../lib/session'
import { RollbackDialog } from './rollback-dialog'

const newest = 4

const statuses = {
  current: { verdict: 'healthy', word: 'Current' },
  superseded: { verdict: 'suspended', word: 'Superseded' },
  failed: { verdict: 'failed', word: 'Failed' },
} as const

function Row({
  revision,
  org,
  onRollBack,
  mayChange,
}: {
  revision: Revision
  org: string
  onRollBack: () => void
  mayChange: boolean
}): ReactElement {
  const status = statuses[revision.status]
  return (
    <tr>
      <td>
        <div className="who">
          <span className="t">
            <b className="num">Revision {revision.revision}</b>
            <small>{revision.summary || kindLabel(revision.kind)}</small>
          </span>
        </div>
      </td>
      <td>
        <Verdict verdict={status.verdict}>{status.word}</Verdict>
      </td>
      <td data-l="Version" className="num">
        {revision.server_version && <>{revision.server_version}, package </>}
        {revision.version}
        {revision.plan ? `, ${revision.plan}` : ''}
      </td>
      <td data-l="When">
        <span className="break">
          <TimeAgo at={revision.at} />
          <span className="small dim block-line">by {revision.by ?? 'Anywhere'}</span>
        </span>
      </td>
      <td data-l="Operation">
        {revision.operation_id ? (
          <Link to="/o/$org/operations/$id" params={{ org, id: revision.operation_id }}>
            {kindLabel(revision.kind)}
          </Link>
        ) : (
          kindLabel(revision.kind)
        )}
      </td>
      <td className="right">
        {revision.can_roll_back && (
          <Button small disabled={!mayChange} onClick={onRollBack}>
            Roll back to this
          </Button>
        )}
        {revision.status !== 'current' && !revision.can_roll_back && (
          <span className="small dim wrap">Cannot roll back to this revision</span>
        )}
      </td>
    </tr>
  )
}

export function RevisionsCard({ service, org }: { service: Service; org: string }): ReactElement {
  const { id } = service
  const [isWhole, setWhole] = useState(false)
  const query = useQuery(historyQuery(id))
  const mayChange = useMayChange()
  const [chosen, setChosen] = useState<number | null>(null)
  return (
    <>
      <section className="card" aria-labelledby="revisions">
        <header>
          <h2 id="revisions">Revisions</h2>
          {!mayChange && <span className="small dim">Owners and members of this organization can roll back.</span>}
          {query.data && query.data.length > newest && (
            <button type="button" className="link-btn small end" onClick={() => setWhole(!isWhole)}>
              {isWhole ? `Show the newest ${newest}` : `Show all ${query.data.length} revisions`}
            </button>
          )}
        </header>
        <QueryView
          query={query}
          what="the revisions"
          skeleton={<SkeletonCard lines={2} />}
          isEmpty={(revisions) => revisions.length === 0}
          empty={<Empty title="No revision yet">Each install, change, scale and rollback creates a revision.</Empty>}
        >
          {(revisions) => (
            <table className="flat">
              <TableHead columns={['Revision', 'State', 'Version', 'When', 'Operation']} />
              <tbody>
                {(isWhole ? revisions : revisions.slice(0, newest)).map((revision) => (
                  <Row
                    key={revision.revision}
                    revision={revision}
                    org={org}
                    mayChange={mayChange}
                    onRollBack={() => setChosen(revision.revision)}
                  />
                ))}
              </tbody>
            </table>
          )}
        </QueryView>
      </section>
      <RollbackDialog service={service} org={org} revision={chosen} onClose={() => setChosen(null)} />
    </>
  )
}
