/** The switch that pauses all policies of an organization or of a cluster. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { type ReactElement, useId } from 'react'
import { api } from '../api/client'
import type { AutomationSwitch } from '../api/types'
import { useMayOperate } from '../lib/session'
import { Button } from './button'
import { ProblemPanel } from './problem-panel'
import { QueryView, Skeleton } from './states'
import { TimeAgo } from './time'

export function PauseText({ pause }: { pause: NonNullable<AutomationSwitch['pause']> }): ReactElement {
  return (
    <>
      All policies of the {pause.scope} were paused <TimeAgo at={pause.since} />
      {pause.by && ` by ${pause.by}`}.
    </>
  )
}

export function AutomationSwitchCard({ org, cluster }: { org: string; cluster?: string }): ReactElement {
  const id = useId()
  const queryClient = useQueryClient()
  const mayOperate = useMayOperate()
  const queryKey = ['automation-switch', org, cluster]
  const query = useQuery({
    queryKey,
    queryFn: ({ signal }) =>
      cluster
        ? api.get('/clusters/{id}/automation/', { path: { id: cluster }, signal })
        : api.get('/organizations/{org}/automation/', { path: { org }, signal }),
    staleTime: 0,
  })
  const set = useMutation({
    mutationFn: (body: { paused: boolean }) =>
      cluster
        ? api.post('/clusters/{id}/automation/', { path: { id: cluster }, body })
        : api.post('/organizations/{org}/automation/', { path: { org }, body }),
    onSuccess: (state) => queryClient.setQueryData(queryKey, state),
  })
  return (
    <section className="card" aria-labelledby={id}>
      <header>
        <h2 id={id}>Automation</h2>
      </header>
      <div className="pad stack">
        <QueryView query={query} what="the state of automation" skeleton={<Skeleton height="4.5rem" />}>
          {({ paused, pause }) => (
            <>
              <p className="dim break" role="status">
                {pause ? (
                  <PauseText pause={pause} />
                ) : (
                  'Policies are active. Pausing stops all of them; running operations and autoscalers continue.'
                )}
              </p>
              <div className="row">
                <Button disabled={!mayOperate} busy={set.isPending} onClick={() => set.mutate({ paused: !paused })}>
                  {paused ? 'Resume all policies' : 'Pause all policies'}
                </Button>
                {!mayOperate && <span className="small dim">Owners, members and operators can do this.</span>}
              </div>
            </>
          )}
        </QueryView>
        {set.error ? <ProblemPanel problem={set.error} alert /> : null}
      </div>
    </section>
  )
}
