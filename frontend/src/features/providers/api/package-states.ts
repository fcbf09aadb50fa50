/** A publisher's settings for a published package: states, channels, release notes and visibility. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Listing, PackageShare, PackageVersion, Page, ReleaseChannel } from '../../../api/types'
import { packageAddress } from '../../../lib/packages'
import { saveForm } from '../../../lib/save-form'

/** A publisher's description of a version; omitted fields are unchanged. */
export interface VersionDescription {
  state?: PackageVersion['state']
  reason?: string
  successor?: string
  release_notes?: string
}

const versionAddress = (reference: string, version: string) =>
  `${packageAddress(reference)}versions/${encodeURIComponent(version)}/`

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
    queryFn: async ({ signal }) =>
      (await api.get<VersionDescription>(versionAddress(reference, version), { signal })).release_notes ?? '',
  })

/** Lists a version that is on hold. */
export const listVersion = (reference: string, version: string) =>
  saveForm('patch', versionAddress(reference, version), {
    opened: { state: 'checked' },
    body: { state: 'listed' },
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
      mutationFn: ({ version, ...form }: { version: string; opened: VersionDescription; body: VersionDescription }) =>
        saveForm<PackageVersion>('patch', versionAddress(reference, version), form),
      onSuccess,
    }),
    move: useMutation({
      mutationFn: ({ name, version, before }: { name: string; version: string; before?: string }) =>
        saveForm<Page<ReleaseChannel>>('post', `${address}channels/`, {
          opened: { [name]: before },
          wanted: { [name]: version },
          body: { name, version },
          fieldsOf: (page) => Object.fromEntries(page.results.map((channel) => [channel.name, channel.version])),
        }),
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
