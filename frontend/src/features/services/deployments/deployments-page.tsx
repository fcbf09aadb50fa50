/** What was built from a service's source, which of it is live, and the way back. */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { type ReactElement, type ReactNode, useState } from 'react'
import type { Deployment, Values } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { ProblemPanel } from '../../../components/problem-panel'
import { Empty, QueryView, ShowMore, SkeletonCard } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { getPath, isTree } from '../../../lib/form/values'
import { serviceValuesQuery } from '../../../lib/service-values'
import { useMayChange } from '../../../lib/session'
import { deploymentsQuery, useDeploy } from '../api/deployments'
import { RollbackDialog } from '../components/rollback-dialog'
import { useService } from '../use-service'
import { BuildLog } from './build-log'
import { PushCard } from './push-card'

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

function Row({ deployment, children }: { deployment: Deployment; children: ReactNode }): ReactElement {
  const { number, message, commit, ref, builder, problem, trigger } = deployment
  const [verdict, word] = states[deployment.state]
  return (
    <tr>
      <td>
        <div className="wrap break" style={{ maxWidth: '30rem' }}>
          <b>
            #{number} {message}
          </b>
          <span className="small dim block-line">{[commit.slice(0, 7), ref, builder].filter(Boolean).join(' · ')}</span>
          {problem && <span className="small danger-text block-line">{problem}</span>}
        </div>
      </td>
      <td>
        <Verdict verdict={verdict}>{word}</Verdict>
      </td>
      <td data-l="Started">
        <span className="break">
          <TimeAgo at={deployment.created_at} />
          <span className="small dim block-line">
            {trigger === 'webhook' || trigger === 'poll' ? 'by a push' : deployment.requested_by}
          </span>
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
  const query = useInfiniteQuery(deploymentsQuery(service.id))
  const values = useQuery(serviceValuesQuery(service.id)).data?.values ?? {}
  const unused = service.has_runs ? [] : unusedProcesses(values)
  const repository = getPath(values, 'source.git.url')
  const deploy = useDeploy(service.id)
  const mayChange = useMayChange()
  const isPresent = service.state === 'present'
  const [revision, setRevision] = useState<number | null>(null)
  const rows = query.data?.pages.flatMap((page) => page.results) ?? []
  const opened = rows.find((row) => row.number === number) ?? rows[0]
  const open = (next?: number) => navigate({ search: { number: next }, replace: true, resetScroll: false })
  const focusLog = () => requestAnimationFrame(() => document.getElementById('build-log')?.focus())
  // After a failed start, going back to the live version removes the pods of the broken one.
  const canRollBack = (row: Deployment) =>
    isPresent && row.revision !== null && (row.state !== 'live' || service.operation?.state === 'failed')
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
          query={query}
          what="the deployments"
          skeleton={<SkeletonCard lines={3} />}
          isEmpty={() => rows.length === 0}
          empty={
            <Empty title="No deployment yet">Each build of the service's source appears here, with its log.</Empty>
          }
        >
          {() => (
            <table className="flat">
              <TableHead columns={['Deployment', 'State', 'Started']} />
              <tbody>
                {rows.map((row) => (
                  <Row key={row.id} deployment={row}>
                    {canRollBack(row) && (
                      <Button
                        small
                        disabled={!mayChange}
                        aria-label={`Roll back to deployment ${row.number}`}
                        onClick={() => setRevision(row.revision)}
                      >
                        Roll back
                      </Button>
                    )}{' '}
                    <Button
                      small
                      aria-label={`Log of deployment ${row.number}`}
                      onClick={() => void open(row.number).then(focusLog)}
                    >
                      Log
                    </Button>
                  </Row>
                ))}
              </tbody>
            </table>
          )}
        </QueryView>
        <ShowMore query={query} />
      </section>
      {opened && <BuildLog key={opened.id} deployment={opened} />}
      {repository && isPresent && <PushCard service={service.id} />}
      <RollbackDialog service={service} org={org} revision={revision} onClose={() => setRevision(null)} />
    </>
  )
}
