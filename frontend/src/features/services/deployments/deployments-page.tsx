/** The builds and changes of a service, which of them is live, and the way back. */
import { type UseQueryResult, useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { type ReactElement, type ReactNode, useState } from 'react'
import type { Values } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { ProblemPanel } from '../../../components/problem-panel'
import { Empty, QueryView, SkeletonCard } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { getPath, isTree } from '../../../lib/form/values'
import { serviceValuesQuery } from '../../../lib/service-values'
import { useMayChange } from '../../../lib/session'
import { deploymentsQuery, useDeploy } from '../api/deployments'
import { wholeHistoryQuery } from '../api/get-history'
import { RollbackDialog } from '../components/rollback-dialog'
import { useService } from '../use-service'
import { BuildLog } from './build-log'
import { PushCard } from './push-card'
import { type HistoryEntry, historyOf } from './rules/history'

const states = {
  queued: ['progressing', 'Queued'],
  building: ['progressing', 'Building'],
  deploying: ['progressing', 'Deploying'],
  live: ['healthy', 'Live'],
  superseded: ['suspended', 'Superseded'],
  failed: ['failed', 'Failed'],
  cancelled: ['suspended', 'Cancelled'],
} as const

/** The lines of the Procfile that no worker or scheduled command runs. */
function unusedProcesses(values: Values): string[] {
  const processes = getPath(values, 'built.processes')
  const used = ['web', 'release', ...[values.workers, values.cron].flat().map((each) => isTree(each) && each.name)]
  return isTree(processes) ? Object.keys(processes).filter((name) => !used.includes(name)) : []
}

function Row({ entry, org, children }: { entry: HistoryEntry; org: string; children: ReactNode }): ReactElement {
  const { title, build, revision } = entry
  const [verdict, word] = states[entry.state]
  const operation = revision?.operation_id ?? build?.operation
  const source = build
    ? [build.commit.slice(0, 7), build.ref, build.builder]
    : [revision?.commit.slice(0, 7), revision?.image]
  return (
    <tr>
      <td>
        <div className="wrap break" style={{ maxWidth: '30rem' }}>
          <b>
            {operation ? (
              <Link to="/o/$org/operations/$id" params={{ org, id: operation }}>
                {title}
              </Link>
            ) : (
              title
            )}
          </b>
          <span className="small dim block-line">
            {[revision && `Revision ${revision.revision}`, ...source].filter(Boolean).join(' · ')}
          </span>
          {build?.problem && <span className="small danger-text block-line">{build.problem}</span>}
        </div>
      </td>
      <td>
        <Verdict verdict={verdict}>{word}</Verdict>
      </td>
      <td data-l="When">
        <span className="break">
          <TimeAgo at={entry.at} />
          <span className="small dim block-line">by {entry.by}</span>
        </span>
      </td>
      <td className="right">{children}</td>
    </tr>
  )
}

export function DeploymentsPage(): ReactElement {
  const { service, org } = useService()
  const { number } = useSearch({ from: '/app/o/$org/services/$id/deployments' })
  const navigate = useNavigate({ from: '/o/$org/services/$id/deployments' })
  const builds = useInfiniteQuery(deploymentsQuery(service.id))
  const revisions = useInfiniteQuery(wholeHistoryQuery(service.id))
  const values = useQuery(serviceValuesQuery(service.id)).data?.values ?? {}
  const unused = service.is_job ? [] : unusedProcesses(values)
  const repository = getPath(values, 'source.git.url')
  const deploy = useDeploy(service.id)
  const mayChange = useMayChange()
  const isPresent = service.state === 'present'
  const [revision, setRevision] = useState<number | null>(null)
  const rows = builds.data?.pages.flatMap((page) => page.results) ?? []
  const opened = rows.find((row) => row.number === number) ?? rows[0]
  const open = (next?: number) => navigate({ search: { number: next }, replace: true, resetScroll: false })
  const focusLog = () => requestAnimationFrame(() => document.getElementById('build-log')?.focus())
  const entries = historyOf(
    { rows: revisions.data?.pages.flatMap((page) => page.results) ?? [], hasMore: revisions.hasNextPage },
    { rows, hasMore: builds.hasNextPage },
  )
  const unfinished = [revisions, builds].filter((each) => each.hasNextPage)
  return (
    <>
      {deploy.error ? <ProblemPanel problem={deploy.error} alert /> : null}
      {unused.length > 0 && isPresent && (
        <section className="note">
          <p className="grow break">In the Procfile, but not running: {unused.join(', ')}.</p>
          <ButtonLink
            small
            to="/o/$org/services/$id/settings/configuration"
            params={{ org, id: service.id }}
            search={{ do: 'change' }}
          >
            Add a worker
          </ButtonLink>
        </section>
      )}
      <section className="card" aria-labelledby="deployments">
        <header>
          <h2 id="deployments">Deployments</h2>
          {repository && <span className="small dim break">{String(repository)}</span>}
          {!mayChange && <span className="small dim">Owners and members can deploy and roll back.</span>}
          {isPresent && service.has_deployments && (
            <span className="end">
              <Button
                small
                disabled={!mayChange}
                busy={deploy.isPending}
                onClick={() => deploy.mutate(undefined, { onSuccess: () => void open() })}
              >
                {repository ? 'Deploy the latest commit' : 'Build again'}
              </Button>
            </span>
          )}
        </header>
        <QueryView
          query={(revisions.data ? builds : revisions) as UseQueryResult}
          what="the deployments"
          skeleton={<SkeletonCard lines={3} />}
          isEmpty={() => entries.length === 0}
          empty={<Empty title="No deployment yet">Each build and each change appears here.</Empty>}
        >
          {() => (
            <table className="flat">
              <TableHead columns={['Deployment', 'State', 'When']} />
              <tbody>
                {entries.map((entry) => {
                  const { revision: target, build } = entry
                  return (
                    <Row key={entry.key} entry={entry} org={org}>
                      {isPresent && target?.can_roll_back && (
                        <Button
                          small
                          disabled={!mayChange}
                          aria-label={`Roll back to revision ${target.revision}`}
                          onClick={() => setRevision(target.revision)}
                        >
                          Roll back
                        </Button>
                      )}{' '}
                      {build && (
                        <Button
                          small
                          aria-label={`Log of deployment ${build.number}`}
                          onClick={() => void open(build.number).then(focusLog)}
                        >
                          Log
                        </Button>
                      )}
                    </Row>
                  )
                })}
              </tbody>
            </table>
          )}
        </QueryView>
        {unfinished.length > 0 && (
          <div className="pad">
            <Button
              busy={unfinished.some((each) => each.isFetchingNextPage)}
              onClick={() => void Promise.all(unfinished.map((each) => each.fetchNextPage()))}
            >
              Show more
            </Button>
          </div>
        )}
      </section>
      {opened && <BuildLog key={opened.id} deployment={opened} />}
      {repository && isPresent && <PushCard service={service.id} />}
      <RollbackDialog service={service} org={org} revision={revision} onClose={() => setRevision(null)} />
    </>
  )
}
