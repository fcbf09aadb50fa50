/** The import into a service: its state, its start, its file, its end, and the packages that have one. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { ServiceImport } from '../../../api/types'
import { isActive } from '../../../lib/operations'
import { useRequest } from './use-request'

const REFRESH_MS = 3000
const PART_BYTES = 8_000_000

export const isOpen = (latest: ServiceImport['latest'] | undefined): boolean =>
  Boolean(latest) && latest?.stage !== 'finished' && latest?.stage !== 'cancelled'

export const importQuery = (id: string) =>
  queryOptions({
    queryKey: ['import', id],
    queryFn: ({ signal }) => api.get('/services/{id}/import/', { path: { id }, signal }),
    refetchInterval: ({ state }) => (isOpen(state.data?.latest) ? REFRESH_MS : false),
  })

export const importingPackagesQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'import-packages'],
    queryFn: ({ signal }) => api.get('/organizations/{org}/import-packages/', { path: { org }, signal }),
  })

export const useInstallForImport = (org: string) =>
  useRequest((body: { package: string; name: string; cluster: string; plan?: string }) =>
    api.post('/organizations/{org}/services/', { path: { org }, body }),
  )

/** Without a URI, the source that the import has is used. */
export const useStartImport = (id: string) =>
  useRequest((body: { uri?: string; check_only: boolean; excluded_schemas?: string[] }) =>
    api.post('/services/{id}/import/', { path: { id }, body }),
  )

/** Sends a file, or the rest of one that is awaited. `onSent` gets the share that has arrived. */
export const useSendFile = (id: string, onSent: (share: number) => void) =>
  useRequest(async ({ file, excluded_schemas }: { file: File; excluded_schemas: string[] }) => {
    const path = { id }
    const read = async () => (await api.get('/services/{id}/import/', { path })).latest
    const before = await read()
    const awaited = before?.file_bytes === file.size && isActive(before.operation) ? before.operation : null
    const started = awaited
      ? await api.get('/operations/{id}/', { path: { id: awaited.id } })
      : await api.post('/services/{id}/import/', {
          path,
          body: { file_bytes: file.size, check_only: false, excluded_schemas },
        })
    for (
      let now = await read();
      now && isActive(now.operation) && now.received_bytes !== file.size;
      now = await read()
    ) {
      const offset = now.received_bytes
      if (offset === null) {
        await new Promise((resolve) => setTimeout(resolve, 1000))
        continue
      }
      const form = new FormData()
      form.set('offset', String(offset))
      form.set('part', file.slice(offset, offset + PART_BYTES), 'part')
      onSent(offset / file.size)
      await api.put('/services/{id}/import/file/', { path, body: form as never, tag: undefined })
    }
    return started
  })

export const useFinishImport = (id: string) =>
  useRequest(() => api.post('/services/{id}/import/finish/', { path: { id } }))

export const useCancelImport = (id: string) =>
  useRequest((source_is_gone: boolean) =>
    api.post('/services/{id}/import/cancel/', { path: { id }, body: { source_is_gone } }),
  )
