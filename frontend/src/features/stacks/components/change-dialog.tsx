/** Change a stack: another plan for all its services, or other replica counts for some. */

import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Stack } from '../../../api/types'
import { Button } from '../../../components/button'
import { ChangeProblem } from '../../../components/changed-meanwhile'
import { Dialog } from '../../../components/dialog'
import { QueryView, SkeletonCard } from '../../../components/states'
import { Stepper } from '../../../components/stepper'
import { useFollow } from '../../../lib/follow'
import { packageQuery, referenceOf } from '../../../lib/packages'
import { choices } from '../../../lib/scaling'
import { useChangeStack } from '../api/change-stack'
import { scalable, stackChange } from '../rules/change'
import { ChangePrice } from './change-price'

export function ChangeDialog({
  stack,
  org,
  opened,
  onClose,
}: {
  stack: Stack
  org: string
  opened: boolean
  onClose: () => void
}): ReactElement {
  const [plan, setPlan] = useState(stack.plan)
  const [sizes, setSizes] = useState<'keep' | 'plan'>('keep')
  const [wanted, setWanted] = useState<Record<string, number>>({})
  const query = useQuery({ ...packageQuery(referenceOf(stack.package), stack.version), enabled: opened })
  const follow = useFollow(org)
  const change = useChangeStack(stack.id)
  const close = () => {
    setPlan(stack.plan)
    setSizes('keep')
    setWanted({})
    change.reset()
    onClose()
  }
  const request = stackChange(stack, plan, sizes, wanted)
  const parts = scalable(stack)
  return (
    <Dialog
      title={`Change ${stack.name}`}
      opened={opened}
      onClose={close}
      isForm
      footer={
        <>
          <span className="grow small dim" role="status">
            {request ? 'Its services are changed one after the other.' : 'No changes yet.'}
          </span>
          <Button onClick={close}>Cancel</Button>
          <Button
            type="submit"
            variant="main"
            disabled={!request}
            busy={change.isPending}
            onClick={() => {
              if (request) follow(change.mutateAsync({ ...request, seen: stack.generation }))
            }}
          >
            Change
          </Button>
        </>
      }
    >
      <QueryView query={query} what="the plans" skeleton={<SkeletonCard lines={3} />}>
        {(data) => (
          <fieldset className="pick">
            <legend>Plan</legend>
            {data.plans.map((each) => (
              <label className="opt" key={each.name}>
                <input type="radio" name="plan" checked={plan === each.name} onChange={() => setPlan(each.name)} />
                <span>
                  <b>
                    {each.title}
                    {each.name === stack.plan ? ' (now)' : ''}
                  </b>
                  <p>{each.summary}</p>
                </span>
              </label>
            ))}
          </fieldset>
        )}
      </QueryView>
      {plan !== stack.plan && (
        <fieldset className="pick">
          <legend>Manually set sizes</legend>
          <label className="opt">
            <input type="radio" name="sizes" checked={sizes === 'keep'} onChange={() => setSizes('keep')} />
            <span>
              <b>Keep them</b>
              <p>Everything else follows the plan.</p>
            </span>
          </label>
          <label className="opt">
            <input type="radio" name="sizes" checked={sizes === 'plan'} onChange={() => setSizes('plan')} />
            <span>
              <b>As in the plan</b>
              <p>Volumes do not shrink.</p>
            </span>
          </label>
        </fieldset>
      )}
      {plan === stack.plan && parts.length > 0 && (
        <fieldset className="pick">
          <legend>Scale</legend>
          {parts.map(({ member, title, part }) => (
            <div className="row apart" key={member}>
              <span>{title}</span>
              <Stepper
                label={title}
                value={wanted[member] ?? part.replicas}
                allowed={choices(part)}
                onChange={(number) => setWanted({ ...wanted, [member]: number })}
              />
            </div>
          ))}
        </fieldset>
      )}
      {opened && <ChangePrice stack={stack} change={request} />}
      {change.error ? (
        <ChangeProblem
          problem={change.error}
          onTop={(seen) => {
            if (request) follow(change.mutateAsync({ ...request, seen }))
          }}
        />
      ) : null}
    </Dialog>
  )
}
