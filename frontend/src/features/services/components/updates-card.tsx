/** Whether a service updates automatically, and the result of the last update. */
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Policy, Service, Updates } from '../../../api/types'
import { Button } from '../../../components/button'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { VerdictIcon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView, Skeleton } from '../../../components/states'
import { readWindow, WindowFields } from '../../../components/window-fields'
import { useFollow } from '../../../lib/follow'
import { useMayChange } from '../../../lib/session'
import { useContinuePolicy } from '../api/policies'
import { useRollbackService } from '../api/rollback-service'
import { updatesQuery, useChooseUpdates } from '../api/updates'
import { NextRuns } from '../automation/policy-dialog'
import { serviceTexts } from '../rules/texts'
import { backupText, choiceText, lastUpdateText } from '../rules/updates'
import { ChannelChoice } from './channel-choice'

const levels = [
  [null, 'Notify me of updates'],
  ['patch', `${serviceTexts.updateLevels.patch}, such as 1.4.2 to 1.4.3`],
  ['minor', `${serviceTexts.updateLevels.minor}, such as 1.4.2 to 1.5.0`],
  ['rollouts', serviceTexts.updateLevels.rollouts],
] as const

function ChooseUpdates({
  service,
  updates,
  onClose,
}: {
  service: Service
  updates: Updates
  onClose: () => void
}): ReactElement {
  const choose = useChooseUpdates(service.id)
  const [opened] = useState(updates)
  const [level, setLevel] = useState(updates.level ?? null)
  const automatic = level !== null
  const isPolicy = automatic && level !== 'rollouts'
  const [limited, setLimited] = useState(updates.window !== null)
  const problem = choose.error ? asProblem(choose.error) : null
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const data = new FormData(event.currentTarget)
    const body = {
      automatic,
      window: automatic && limited ? readWindow(data) : null,
      ...(level && { level }),
      ...(isPolicy && { watch_minutes: Number(data.get('watch')) }),
    }
    choose.mutate({ opened, body }, { onSuccess: onClose })
  }
  return (
    <Dialog title={`Updates of ${service.name}`} opened onClose={onClose} size="34rem">
      <form className="stack" onSubmit={submit}>
        <fieldset className="stack" style={{ '--gap': 'var(--aw-2)' }}>
          <legend className="vh">Update policy</legend>
          {levels.map(([value, title]) => (
            <label className="row" key={title} style={{ flexWrap: 'nowrap' }}>
              <input type="radio" name="how" checked={level === value} onChange={() => setLevel(value)} />
              <span>{value === null && updates.managed ? `Leave updates to ${updates.managed.provider}` : title}</span>
            </label>
          ))}
        </fieldset>
        {automatic && (
          <p className="small dim">
            They are installed automatically{isPolicy && ' while the service is healthy'}. One that fails is rolled back
            if the package allows it.{' '}
            {isPolicy ? backupText(updates) : 'They run on your behalf, after a backup if backups are on.'}
          </p>
        )}
        {isPolicy && (
          <Field
            label="Watch each update for"
            name="watch"
            type="number"
            min={1}
            required
            help="Minutes."
            defaultValue={updates.watch_minutes}
            errors={problem?.fields.watch_minutes}
          />
        )}
        {automatic && (
          <label className="row">
            <input type="checkbox" checked={limited} onChange={(event) => setLimited(event.target.checked)} />
            <span>Only in a maintenance window</span>
          </label>
        )}
        {automatic && limited && <WindowFields saved={updates.window} errors={problem?.fields ?? {}} />}
        {problem && Object.keys(problem.fields).length === 0 ? <ProblemPanel problem={problem} alert /> : null}
        <FormFooter busy={choose.isPending} onCancel={onClose}>
          Save
        </FormFooter>
      </form>
    </Dialog>
  )
}

/** What the policy of patch or minor updates does next. */
function Next({ policy, onContinued }: { policy: Policy; onContinued: () => void }): ReactElement {
  const goOn = useContinuePolicy(policy.service)
  const mayChange = useMayChange()
  return (
    <>
      {!policy.stopped_at && policy.note && <p className="break">{policy.note}</p>}
      {!policy.stopped_at && <NextRuns runs={policy.next_runs} />}
      {mayChange && (policy.stopped_at || policy.is_yielding) && (
        <div className="row">
          <Button small busy={goOn.isPending} onClick={() => goOn.mutate(policy.id, { onSuccess: onContinued })}>
            {' '}
            Resume
          </Button>
        </div>
      )}
      {goOn.error ? <ProblemPanel problem={goOn.error} alert /> : null}
    </>
  )
}

/** The last version from a rollout or the policy, with a rollback option if it failed on this service. */
function Last({
  service,
  org,
  last,
}: {
  service: Service
  org: string
  last: NonNullable<Updates['last']>
}): ReactElement {
  const back = useRollbackService(service.id)
  const follow = useFollow(org)
  const mayChange = useMayChange()
  const { verdict, text } = lastUpdateText(last)
  const { revision } = last
  return (
    <>
      <div className="row" style={{ alignItems: 'start', flexWrap: 'nowrap' }}>
        <VerdictIcon verdict={verdict} />
        <p className="break">{text}</p>
      </div>
      {revision !== null && mayChange && (
        <Button
          small
          busy={back.isPending}
          onClick={() => follow(back.mutateAsync({ revision, seen: service.desired.generation }))}
        >
          Roll back to revision {revision}
        </Button>
      )}
      {back.error ? <ProblemPanel problem={back.error} alert /> : null}
    </>
  )
}

export function UpdatesCard({ service, org }: { service: Service; org: string }): ReactElement | null {
  const query = useQuery({ ...updatesQuery(service.id), enabled: service.state === 'present' })
  const mayChange = useMayChange()
  const [open, setOpen] = useState(false)
  if (service.state !== 'present') return null
  return (
    <section className="card" aria-labelledby="updates">
      <header>
        <h2 id="updates">Updates</h2>
        {query.data && mayChange && (
          <span className="end">
            <Button small aria-label="Change the update policy" onClick={() => setOpen(true)}>
              Change
            </Button>
          </span>
        )}
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-2)' }}>
        <QueryView query={query} what="the updates" skeleton={<Skeleton height="2.5rem" />}>
          {(updates) => (
            <>
              <p className="dim">{choiceText(updates)}</p>
              {updates.policy && <p className="dim break">{backupText(updates)}</p>}
              {updates.problem && <p className="break">{updates.problem}</p>}
              {updates.last && <Last service={service} org={org} last={updates.last} />}
              {updates.policy && <Next policy={updates.policy} onContinued={() => void query.refetch()} />}
              {open && <ChooseUpdates service={service} updates={updates} onClose={() => setOpen(false)} />}
            </>
          )}
        </QueryView>
        <ChannelChoice service={service} />
      </div>
    </section>
  )
}
