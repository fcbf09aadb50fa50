/** A provider's offer to manage the services of a package. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'
import type { ManagementOffer } from '../api/types'

/** The key of the availability target for plans that have none of their own. */
export const OTHER_PLANS = '*'

export const managementOfferQuery = (provider: string, name: string) =>
  queryOptions({
    queryKey: ['management-offer', provider, name],
    queryFn: ({ signal }) =>
      api.get('/providers/{provider}/packages/{name}/management/', { path: { provider, name }, signal }),
  })

export const availabilityTarget = (offer: ManagementOffer, plan: string): number | undefined =>
  offer.availability_targets[plan] ?? offer.availability_targets[OTHER_PLANS]
