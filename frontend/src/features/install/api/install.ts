/** Requests the install; returns its operation. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Values } from '../../../api/types'

/** The kind determines the source: a package for one service, a stack for several. */
export type InstallRequest = ({ package: string; hook_seconds?: number } | { stack: string; without?: string[] }) & {
  version: string
  plan: string
  name: string
  cluster: string
  namespace?: string
  use_app_domain?: boolean
  values: Values
}

export function useInstall(org: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ request, key }: { request: InstallRequest; key: string }) =>
      'stack' in request
        ? api.post('/organizations/{org}/stacks/', { path: { org }, body: request, idempotencyKey: key })
        : api.post('/organizations/{org}/services/', { path: { org }, body: request, idempotencyKey: key }),
    onSuccess: () => {
      for (const part of ['services', 'stacks', 'overview', 'operations'])
        void queryClient.invalidateQueries({ queryKey: ['org', org, part] })
    },
  })
}
