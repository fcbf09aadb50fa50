/** The running release as a file for another tool; secrets are omitted. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { ServiceExport } from '../../../api/types'

export const exportQuery = (service: string, to: ServiceExport['to']) =>
  queryOptions({
    queryKey: ['service', service, 'export', to],
    queryFn: ({ signal }) => api.get('/services/{id}/export/', { path: { id: service }, query: { to }, signal }),
  })
