/** Connecting a cluster by command: create the join, get its status, cancel it. */
import { queryOptions, useMutation } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Join } from '../../../api/types'

export interface JoinRequest {
  name?: string
  namespace?: string
  /** The ID of a cluster whose credential is being replaced. */
  cluster?: string
  agent?: boolean
  agent_options?: { proxy?: string; ca?: string }
}

export function useCreateJoin(org: string) {
  return useMutation({
    mutationFn: ({ body, key }: { body: JoinRequest; key: string }) =>
      api.post('/organizations/{org}/clusters/join/', { path: { org }, body, idempotencyKey: key }),
    gcTime: 0, // the command is shown once
  })
}

export const joinQuery = (org: string, join: Join) =>
  queryOptions({
    queryKey: ['join', join.id],
    queryFn: ({ signal }) =>
      api.get('/organizations/{org}/clusters/join/{id}/', { path: { org, id: join.id }, signal }),
    initialData: join,
  })

export function useCancelJoin(org: string) {
  return useMutation({
    mutationFn: (id: string) => api.delete('/organizations/{org}/clusters/join/{id}/', { path: { org, id } }),
  })
}
