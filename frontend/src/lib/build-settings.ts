/** How an organization builds images, and where they go. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'

export const buildSettingsQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'build-settings'],
    queryFn: ({ signal }) => api.get('/organizations/{org}/build-settings/', { path: { org }, signal }),
    staleTime: 0,
  })
