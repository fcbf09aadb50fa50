/** A publisher's settings for a published package: states, channels, release notes and visibility. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { PackageVersion } from '../../../api/types'
import { packageAddress } from '../../../lib/packages'
import { saveForm } from '../../../lib/save-form'

/** A publisher's description of a version; omitted fields are unchanged. */
export interface VersionDescription {
  state?: PackageVersion['state']
  reason?: string
  successor?: string
  security_notice?: string
  affected_since?: string
  release_notes?: string
}

export const sharesQuery = (reference: string) =>
  queryOptions({
    queryKey: ['packages', 'shares', reference],
    queryFn: async ({ signal }) => {
      const { route, path } = packageAddress(reference)
      return (await api.get(`${route}organizations/`, { path, query: { limit: 200 }, signal })).results
    },
  })

export const notesQuery = (reference: string, version: string) =>
  queryOptions({
    queryKey: ['packages', 'notes', reference, version],
    queryFn: async ({ signal }) => {
      const { route, path } = packageAddress(reference)
      return (await api.get(`${route}versions/{version}/`, { path: { ...path, version }, signal })).release_notes
    },
  })

/** Lists a version that is on hold. */
export function listVersion(reference: string, version: string) {
  const { route, path } = packageAddress(reference)
  return saveForm('patch', `${route}versions/{version}/`, {
    path: { ...path, version },
    opened: { state: 'checked' },
    body: { state: 'listed' },
  })
}

export function usePackageStates(reference: string) {
  const queryClient = useQueryClient()
  const { route, path } = packageAddress(reference)
  const onSuccess = async () => {
    await queryClient.invalidateQueries({ queryKey: ['packages'] })
    await queryClient.invalidateQueries({ queryKey: ['provider'] })
  }
  return {
    describe: useMutation({
      mutationFn: ({ version, ...form }: { version: string; opened: VersionDescription; body: VersionDescription }) =>
        saveForm('patch', `${route}versions/{version}/`, { path: { ...path, version }, ...form }),
      onSuccess,
    }),
    move: useMutation({
      mutationFn: ({ name, version, before }: { name: string; version: string; before?: string }) =>
        saveForm('post', `${route}channels/`, {
          path,
          opened: { [name]: before },
          wanted: { [name]: version },
          body: { name, version },
          fieldsOf: (page) => Object.fromEntries(page.results.map((channel) => [channel.name, channel.version])),
        }),
      onSuccess,
    }),
    removeChannel: useMutation({
      mutationFn: (name: string) => api.delete(`${route}channels/{channel}/`, { path: { ...path, channel: name } }),
      onSuccess,
    }),
    share: useMutation({
      mutationFn: (organization: string) => api.post(`${route}organizations/`, { path, body: { organization } }),
      onSuccess,
    }),
    endShare: useMutation({
      mutationFn: (organization: string) =>
        api.delete(`${route}organizations/{org}/`, { path: { ...path, org: organization } }),
      onSuccess,
    }),
    request: useMutation({ mutationFn: () => api.post(`${route}share/`, { path }), onSuccess }),
  }
}
