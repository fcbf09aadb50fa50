/** Offers management by the provider, with what that grants. It is never selected in advance. */
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import type { Package } from '../../../api/types'
import { Consent } from '../../../components/management-terms'
import { formatList } from '../../../lib/format'
import { managementOfferQuery } from '../../../lib/management'
import type { InstallFormState } from '../use-install-form'
import { CheckRow } from './check-row'

export function ManagedBlock({ item, state }: { item: Package; state: InstallFormState }): ReactNode {
  const offer = useQuery(managementOfferQuery(item.provider.slug, item.name)).data
  // A ticked box stays when the offer is withdrawn, so that it can be unticked.
  if (!offer || !(offer.is_offered || state.isManaged)) return null
  return (
    <fieldset className="block">
      <legend>Who operates it</legend>
      <div className="stack" style={{ '--gap': 'var(--aw-2)' }}>
        <CheckRow
          label={`Managed by ${offer.provider_name}`}
          remark={item.kind === 'stack' ? `covers ${formatList(offer.packages)}` : undefined}
          isOn={state.isManaged}
          set={state.setManaged}
        />
        <Consent offer={offer} plan={state.plan?.name} />
      </div>
    </fieldset>
  )
}
