/** The protection gaps of a few services. */
import { useQueries } from '@tanstack/react-query'
import { useState } from 'react'
import type { ServiceSummary } from '../../../api/types'
import { isNotInstalled } from '../../../lib/services'
import { protectionQuery } from '../../services'
import { type Gaps, gapsOf } from '../rules/gaps'

/** Undefined until the first responses are in; a service that is listed later does not make it undefined again. */
export function useGaps(listed: ServiceSummary[]): Gaps | undefined {
  const services = listed.filter((service) => !isNotInstalled(service))
  const queries = useQueries({ queries: services.map(({ id }) => ({ ...protectionQuery(id), retry: false })) })
  const [hasLoaded, setLoaded] = useState(false)
  if (!hasLoaded && queries.every((query) => !query.isPending)) setLoaded(true)
  return hasLoaded
    ? gapsOf(
        services,
        queries.map((query) => query.data),
      )
    : undefined
}
