/** The owners' rule that a cluster needs a second person. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { api } from '../../../api/client'
import type { Cluster } from '../../../api/types'
import { Button } from '../../../components/button'
import { ProblemPanel } from '../../../components/problem-panel'
import { useRole } from '../../../lib/session'

export function ApprovalRuleCard({ cluster: { id, needs_approval } }: { cluster: Cluster }): ReactElement {
  const queryClient = useQueryClient()
  const isOwner = useRole() === 'owner'
  const toggle = useMutation({
    mutationFn: () =>
      api.post('/clusters/{id}/approval-rule/', { path: { id }, body: { is_required: !needs_approval } }),
    onSuccess: () => queryClient.invalidateQueries(),
  })
  return (
    <section className="card" aria-labelledby="approval-rule">
      <header>
        <h2 id="approval-rule">Approvals</h2>
      </header>
      <div className="pad stack">
        <p className="dim">
          {needs_approval ? 'Another member must' : 'For production: require another member to'} approve each install,
          change, deletion and access to credentials. Turning this off also needs approval.
        </p>
        <div className="row">
          <Button disabled={!isOwner} busy={toggle.isPending} onClick={() => toggle.mutate()}>
            {needs_approval ? 'Stop requiring approval' : 'Require approval'}
          </Button>
          {!isOwner && <span className="small dim">Owners can do this.</span>}
        </div>
        {toggle.error ? <ProblemPanel problem={toggle.error} alert /> : null}
      </div>
    </section>
  )
}
