/** The number of replicas, the plan, the size of the volumes, and the policies that change them. */

import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useState } from 'react'
import type { Plan, ServiceValues } from '../../../api/types'
import { Button } from '../../../components/button'
import { Field } from '../../../components/field'
import { PriceNote } from '../../../components/price'
import { QueryView, Skeleton } from '../../../components/states'
import { amountInUnit, toQuantity } from '../../../lib/form/quantity'
import { setPath } from '../../../lib/form/values'
import { packageQuery, referenceOf } from '../../../lib/packages'
import { estimateQuery } from '../../../lib/prices'
import { serviceValuesQuery } from '../../../lib/service-values'
import { useMayChange } from '../../../lib/session'
import { diskForm } from '../automation/disk-form'
import { loadForm } from '../automation/load-form'
import { Policies } from '../automation/policies'
import { scheduleForm } from '../automation/schedule-form'
import { ChangeDialog } from '../components/change-dialog'
import { ScaleCard } from '../components/scale-card'
import { SizeChoice } from '../components/size-choice'
import { changeRequest, draftOf } from '../rules/change'
import { sizeSummary } from '../rules/facts'
import { costSentence } from '../rules/nodes'
import { useService } from '../use-service'
import { RightSizingCard } from './right-sizing-card'

function PlanChoice({ plans, now }: { plans: Plan[]; now: ServiceValues }): ReactElement {
  const { service, org } = useService()
  const seen = { ...service.desired, values: now.values }
  const [draft, setDraft] = useState(() => draftOf(seen))
  const [isAsking, setAsking] = useState(false)
  const mayChange = useMayChange()
  const other = plans.find(({ name }) => name === draft.plan && name !== seen.plan)
  return (
    <>
      {!mayChange && <p className="small dim">Owners and members can change the plan and the storage.</p>}
      <fieldset className="pick" disabled={!mayChange}>
        <legend className="vh">Plan</legend>
        {plans.map((plan) => (
          <label className="opt" key={plan.name}>
            <input
              type="radio"
              name="plan"
              checked={plan.name === draft.plan}
              onChange={() => setDraft({ ...draftOf(seen), plan: plan.name })}
            />
            <span>
              <b>{plan.title}</b> {plan.name === seen.plan && <span className="tag">current</span>}
              <p>{plan.summary}</p>
            </span>
          </label>
        ))}
      </fieldset>
      {other && (
        <>
          <SizeChoice service={service} seen={seen} draft={draft} onChange={setDraft} />
          <div className="row">
            <Button onClick={() => setAsking(true)}>Change to {other.title}</Button>
          </div>
        </>
      )}
      <ChangeDialog
        service={service}
        org={org}
        title={`Change the plan of ${service.name}`}
        verb="Change plan"
        request={isAsking ? changeRequest(seen, draft) : null}
        onClose={() => setAsking(false)}
      />
    </>
  )
}

function VolumeSize({ volume }: { volume: ServiceValues['volumes'][number] }): ReactElement {
  const { service, org } = useService()
  const [wanted, setWanted] = useState<string | null>(null)
  const mayChange = useMayChange()
  const size = amountInUnit(volume.size, 'GiB') ?? 0
  const [typed, setTyped] = useState(String(size))
  const submit = (event: FormEvent) => {
    event.preventDefault()
    setWanted(toQuantity(Number(typed), 'GiB'))
  }
  return (
    <>
      <form className="row add-label" onSubmit={submit}>
        <Field
          label={`Size of each ${volume.name} volume, in GiB`}
          type="number"
          step="any"
          min={size}
          required
          disabled={!mayChange}
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
        />
        <Button type="submit" disabled={!(Number(typed) > size)}>
          Expand
        </Button>
      </form>
      <ChangeDialog
        service={service}
        org={org}
        title={`Expand the volumes of ${service.name}`}
        verb="Expand"
        request={wanted ? { values: setPath({}, volume.path, wanted), merge: true } : null}
        onClose={() => setWanted(null)}
      />
    </>
  )
}

export function PlanPage(): ReactElement {
  const { service, org } = useService()
  const values = useQuery(serviceValuesQuery(service.id))
  const offered = useQuery(packageQuery(referenceOf(service.package)))
  const estimate = useQuery(estimateQuery('service', service.id))
  const volumes = values.data?.volumes ?? []
  return (
    <>
      <ScaleCard service={service} org={org} />
      <section className="card" aria-labelledby="plan">
        <header>
          <h2 id="plan">Plan</h2>
          <span className="small dim">{costSentence(service.costs) || sizeSummary(service)}</span>
        </header>
        <div className="pad stack">
          <PriceNote price={estimate.data?.price} label="Price at its current size" />
          <QueryView query={values} what="the plan" skeleton={<Skeleton height="13rem" />}>
            {(now) => (
              <QueryView
                query={offered}
                what="the plans"
                skeleton={<Skeleton height="13rem" />}
                isEmpty={({ plans }) => plans.length === 0}
                empty={<p className="dim">Its package has no plans. Its size is part of the configuration.</p>}
              >
                {({ plans }) => <PlanChoice key={service.desired.plan} plans={plans} now={now} />}
              </QueryView>
            )}
          </QueryView>
        </div>
      </section>
      {volumes.length > 0 && !offered.isPending && (
        <section className="card" aria-labelledby="storage">
          <header>
            <h2 id="storage">Storage</h2>
            <span className="small dim">A volume can grow, but not shrink.</span>
          </header>
          <div className="pad stack">
            {volumes.map((volume) => (
              <VolumeSize key={`${volume.path} ${volume.size}`} volume={volume} />
            ))}
          </div>
        </section>
      )}
      {!values.isPending && !offered.isPending && (
        <Policies forms={[loadForm, scheduleForm, diskForm]}>
          <RightSizingCard />
        </Policies>
      )}
    </>
  )
}
