/** Fetches and shows the plan of a change before offering the confirm button. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement, ReactNode } from 'react'
import { Button } from '../../../components/button'
import { ChangeProblem } from '../../../components/changed-meanwhile'
import { Dialog } from '../../../components/dialog'
import { QueryView, SkeletonCard } from '../../../components/states'
import { type PlanRequest, planQuery } from '../api/plan-service'
import { PlanView } from './plan-view'

export function PlanDialog({
  title,
  service,
  request,
  seen,
  verb,
  busy,
  problem,
  lead,
  onTop,
  onApply,
  onClose,
}: {
  title: string
  service: string
  request: PlanRequest | null
  /** The service generation that the change is based on. */
  seen: number
  verb: string
  busy: boolean
  problem: unknown
  lead?: ReactNode
  /** Rebases the change onto a newer generation, after the user has seen that generation's changes. */
  onTop: (generation: number) => void
  onApply: () => void
  onClose: () => void
}): ReactElement {
  const plan = useQuery(planQuery(service, request, seen))
  const possible = plan.data !== undefined && plan.data.refusals.length === 0
  return (
    <Dialog
      title={title}
      opened={request !== null}
      onClose={onClose}
      footer={
        <>
          {plan.data && plan.data.refusals.length > 0 && <span className="grow small dim">Nothing was changed.</span>}
          <Button onClick={onClose}>Cancel</Button>
          <Button variant="main" disabled={!possible} busy={busy} onClick={onApply}>
            {verb}
          </Button>
        </>
      }
    >
      {lead}
      <QueryView query={plan} what="what would change" skeleton={<SkeletonCard lines={4} />}>
        {(data) => <PlanView plan={data} />}
      </QueryView>
      {problem ? <ChangeProblem problem={problem} onTop={onTop} /> : null}
    </Dialog>
  )
}
