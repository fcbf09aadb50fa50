/** What a publisher decides about a published package: states, channels, release notes, and who finds it. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Listing, PackageShare, PackageVersion, Page, ReleaseChannel, ReleaseNotes } from '../../../api/types'
import { packageAddress } from '../../../lib/packages'

/** What a publisher says of a version; what is left out stays. */
export interface VersionDescription {
  state?: PackageVersion['state']
  reason?: string
  successor?: string
  release_notes?: string
}

export const sharesQuery = (reference: string) =>
  queryOptions({
    queryKey: ['packages', 'shares', reference],
    queryFn: async ({ signal }) =>
      (
        await api.get<Page<PackageShare>>(`${packageAddress(reference)}organizations/`, {
          query: { limit: 200 },
          signal,
        })
      ).results,
  })

export const notesQuery = (reference: string, version: string) =>
  queryOptions({
    queryKey: ['packages', 'notes', reference, version],
    queryFn: async ({ signal }) => {
      const query = { until: version }
      const found = await api.get<{ results: ReleaseNotes[] }>(`${packageAddress(reference)}release-notes/`, {
        query,
        signal,
      })
      return found.results.find((each) => each.version === version)?.notes ?? ''
    },
  })

export function usePackageStates(reference: string) {
  const queryClient = useQueryClient()
  const address = packageAddress(reference)
  const onSuccess = async () => {
    await queryClient.invalidateQueries({ queryKey: ['packages'] })
    await queryClient.invalidateQueries({ queryKey: ['provider'] })
  }
  return {
    describe: useMutation({
      mutationFn: ({ version, description }: { version: string; description: VersionDescription }) =>
        api.patch<PackageVersion>(`${address}versions/${encodeURIComponent(version)}/`, description),
      onSuccess,
    }),
    move: useMutation({
      mutationFn: (to: { name: string; version: string }) => api.post<ReleaseChannel>(`${address}channels/`, to),
      onSuccess,
    }),
    removeChannel: useMutation({
      mutationFn: (name: string) => api.delete(`${address}channels/${name}/`),
      onSuccess,
    }),
    share: useMutation({
      mutationFn: (organization: string) => api.post(`${address}organizations/`, { organization }),
      onSuccess,
    }),
    endShare: useMutation({
      mutationFn: (organization: string) => api.delete(`${address}organizations/${organization}/`),
      onSuccess,
    }),
    request: useMutation({ mutationFn: () => api.post<Listing>(`${address}share/`), onSuccess }),
  }
}
