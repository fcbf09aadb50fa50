/** Offers the guided upgrade to the next major version, and afterwards the way back. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { MajorUpgrade } from '../../../api/types'
import { Button } from '../../../components/button'
import { QueryView } from '../../../components/states'
import { useMayChange } from '../../../lib/session'
import { majorUpgradeQuery, type UpgradeStep } from '../api/major-upgrade'
import { ChangeDialog } from '../components/change-dialog'
import { useService } from '../use-service'
import { MajorUpgradeDialog } from './major-upgrade-dialog'

function Offer({ offer }: { offer: MajorUpgrade }): ReactElement | null {
  const { service, org } = useService()
  const mayChange = useMayChange()
  const [step, setStep] = useState<UpgradeStep | 'package' | null>(null)
  const change = offer.upgrade ?? offer.rollback
  if (!change) return null
  const target = `${service.package.title} ${change.target}`
  const close = () => setStep(null)
  const button = (opens: typeof step, label: string) => (
    <Button disabled={!mayChange} onClick={() => setStep(opens)}>
      {label}
    </Button>
  )
  return (
    <section className="card" aria-labelledby="major-upgrade">
      <header>
        <h2 id="major-upgrade">Major upgrade</h2>
      </header>
      <div className="pad">
        <p className="dim">
          {offer.upgrade
            ? `${target} is available. A check comes first, and the data of ${change.current} is retained for rollback.`
            : `The data of ${target} is retained for rollback, and takes space until you finish the upgrade.`}
        </p>
        <div className="row gap-top">
          {offer.needs_package && button('package', `Update to package ${offer.needs_package} first`)}
          {offer.upgrade && !offer.needs_package && button('upgrade', 'Check and upgrade')}
          {offer.rollback && button('finish', 'Finish the upgrade')}
          {offer.rollback && button('rollback', `Roll back to ${change.target}`)}
          {!mayChange && <span className="small dim">For owners and members</span>}
        </div>
      </div>
      {step && step !== 'package' && (
        <MajorUpgradeDialog step={step} change={change} warnings={offer.warnings} onClose={close} />
      )}
      <ChangeDialog
        service={service}
        org={org}
        title={`Update the package of ${service.name}`}
        verb="Update"
        request={step === 'package' ? { version: offer.needs_package } : null}
        onClose={close}
      />
    </section>
  )
}

export function MajorUpgradeCard(): ReactElement | null {
  const { service } = useService()
  const query = useQuery(majorUpgradeQuery(service.id, service.desired.generation))
  if (query.isPending) return null // most services have no offer
  return (
    <QueryView query={query} what="the major upgrade" skeleton={null}>
      {(offer) => <Offer offer={offer} />}
    </QueryView>
  )
}
