/** On a provider's package page: offering management with availability targets, and withdrawing the offer. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { ManagementOffer, Package } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { AvailabilityTargets } from '../../../components/management-terms'
import { QueryView, Skeleton } from '../../../components/states'
import { managementOfferQuery, OTHER_PLANS } from '../../../lib/management'
import { useRole } from '../../../lib/session'
import { useOffer } from '../api/management'
import { SubmitDialog } from './submit-dialog'
import { TitledCard } from './titled-card'

function OfferDialog({
  item,
  offer,
  onClose,
}: {
  item: Package
  offer: ManagementOffer
  onClose: () => void
}): ReactElement {
  const { save } = useOffer(offer.provider, item.name)
  const [opened] = useState(offer)
  const plans = [
    { name: OTHER_PLANS, label: 'Default target (%)' },
    ...item.plans.map(({ name, title }) => ({ name, label: `Target of the plan ${title} (%)` })),
  ]
  const submit = (data: FormData) => {
    const targets = [...data].filter(([, percent]) => percent !== '').map(([plan, percent]) => [plan, Number(percent)])
    save.mutate({ opened, targets: Object.fromEntries(targets) }, { onSuccess: onClose })
  }
  return (
    <SubmitDialog
      title={`Manage ${item.title} for customers`}
      verb={opened.is_offered ? 'Save' : 'Offer management'}
      request={save}
      onSubmit={submit}
      onClose={onClose}
    >
      <p>
        Availability targets are optional. Customers see them before they install, and a service that you already manage
        keeps the target that it has.
      </p>
      {plans.map(({ name, label }) => (
        <Field
          key={name}
          label={label}
          name={name}
          type="number"
          min={50}
          max={100}
          step="any"
          defaultValue={opened.availability_targets[name]}
        />
      ))}
    </SubmitDialog>
  )
}

export function OfferCard({ item, provider }: { item: Package; provider: string }): ReactElement {
  const query = useQuery(managementOfferQuery(provider, item.name))
  const { withdraw } = useOffer(provider, item.name)
  const isOwner = useRole() === 'owner'
  const [dialog, setDialog] = useState<'offer' | 'withdraw' | null>(null)
  const close = () => setDialog(null)
  const acts = isOwner && query.data && (
    <>
      <Button small onClick={() => setDialog('offer')}>
        {query.data.is_offered ? 'Change targets' : 'Offer management'}
      </Button>
      {query.data.is_offered && (
        <Button small onClick={() => setDialog('withdraw')}>
          Withdraw offer
        </Button>
      )}
    </>
  )
  return (
    <TitledCard title="Management" acts={acts}>
      <div className="pad stack" style={{ '--gap': 'var(--aw-2)' }}>
        <QueryView query={query} what="the offer" skeleton={<Skeleton height="1.4rem" />}>
          {(offer) => (
            <>
              <p className="dim">
                {offer.is_offered
                  ? 'Customers can let you manage their services. Those alerts go to your notification channels.'
                  : 'Not offered. If you offer it, customers can let you get their alerts and repair their services.'}
                {!isOwner && ' An owner can change this.'}
              </p>
              <AvailabilityTargets offer={offer} plans={item.plans} />
              {dialog === 'offer' && <OfferDialog item={item} offer={offer} onClose={close} />}
            </>
          )}
        </QueryView>
      </div>
      {dialog === 'withdraw' && (
        <ConfirmDialog
          title={`Withdraw the offer to manage ${item.title}`}
          opened
          onClose={close}
          verb="Withdraw offer"
          busy={withdraw.isPending}
          problem={withdraw.error}
          onConfirm={() => withdraw.mutate(undefined, { onSuccess: close })}
        >
          No more services can be put under your management. Those that you already manage stay managed.
        </ConfirmDialog>
      )}
    </TitledCard>
  )
}
