/** Sets a plan's price, effective now or later. */
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useId } from 'react'
import { asProblem } from '../../../api/client'
import { Button } from '../../../components/button'
import { Dialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { packageQuery } from '../../../lib/packages'
import { usePrices } from '../api/prices'
import { draftOf } from '../rules/price-draft'

const amounts = [
  ['per_hour', 'Per plan hour', ''],
  ['per_cpu_hour', 'Per CPU hour', 'For each core that its pods request.'],
  ['per_memory_hour', 'Per GiB-hour of memory', 'For the memory that its pods request.'],
  [
    'per_storage_month',
    'Per GiB-month of storage',
    'A month is 730 hours. Also charged for data that is retained after an uninstall.',
  ],
] as const

export function PriceDialog({
  provider,
  name,
  onClose,
}: {
  provider: string
  name: string
  onClose: () => void
}): ReactElement {
  const id = useId()
  const plans = useQuery(packageQuery(`${provider}/${name}`)).data?.plans ?? []
  const { set } = usePrices(provider, name)
  const problem = set.error ? asProblem(set.error) : null
  const fields = problem?.fields ?? {}
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    set.mutate(draftOf(new FormData(event.currentTarget)), { onSuccess: onClose })
  }
  return (
    <Dialog title={`Price of ${name}`} opened onClose={onClose} size="34rem">
      <form className="stack" onSubmit={submit} noValidate>
        <div className="field">
          <label htmlFor={id}>Plan</label>
          <select className="in" id={id} name="plan">
            <option value="">All plans without a price of their own</option>
            {plans.map((plan) => (
              <option key={plan.name} value={plan.name}>
                {plan.title}
              </option>
            ))}
          </select>
        </div>
        <Field label="Currency" name="currency" defaultValue="EUR" maxLength={3} errors={fields.currency} />
        {amounts.map(([key, label, help]) => (
          <Field
            key={key}
            label={label}
            name={key}
            inputMode="decimal"
            placeholder="0"
            help={help}
            errors={fields[key]}
          />
        ))}
        <Field
          label="From"
          name="since"
          type="datetime-local"
          help="In your time zone; immediately if empty. Past usage keeps its price."
          errors={fields.since}
        />
        <p className="small dim">
          A cut applies to every service. A rise, a first price or another currency reaches existing services 30 days
          from now at the earliest, and their organizations get an alert.
        </p>
        {problem && Object.keys(fields).length === 0 && <ProblemPanel problem={problem} alert />}
        <div className="row end">
          <Button onClick={onClose}>Cancel</Button>
          <Button variant="main" type="submit" busy={set.isPending}>
            Set the price
          </Button>
        </div>
      </form>
    </Dialog>
  )
}
