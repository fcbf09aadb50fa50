/** The service of the open page. */
import { useSuspenseQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import type { Service } from '../../api/types'
import { serviceQuery } from '../../lib/subjects'

/** For the pages below the service's layout, which has loaded it. */
export function useService(): { service: Service; org: string } {
  const { org, id } = useParams({ from: '/app/o/$org/services/$id' })
  return { service: useSuspenseQuery(serviceQuery(id)).data, org }
}
