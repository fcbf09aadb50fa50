/** A version as users see it, and its publisher's corrections. */
import { keepPreviousData, queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Corrected, Corrections } from '../../../api/types'
import { saveForm } from '../../../lib/save-form'
import { listVersion } from './package-states'

export interface CorrectionTarget {
  provider: string
  package: string
  version: string
}

const route = '/providers/{provider}/packages/{name}/versions/{version}/corrections/'
const pathOf = ({ provider, package: name, version }: CorrectionTarget) => ({ provider, name, version })
const keyOf = (place: CorrectionTarget) => ['provider', place.provider, 'corrections', place.package, place.version]

export const correctedQuery = (place: CorrectionTarget) =>
  queryOptions({
    queryKey: keyOf(place),
    queryFn: ({ signal }) => api.get(route, { path: pathOf(place), signal }),
  })

/** A preview with these corrections; the previous data stays until the next response arrives. */
export const previewQuery = (place: CorrectionTarget, corrections: Corrections) =>
  queryOptions({
    queryKey: [...keyOf(place), 'preview', corrections],
    queryFn: ({ signal }) => api.post(route, { path: pathOf(place), body: corrections, signal }),
    placeholderData: keepPreviousData,
    gcTime: 60_000,
  })

export function useCorrect(place: CorrectionTarget) {
  const queryClient = useQueryClient()
  const refresh = async () => {
    await queryClient.invalidateQueries({ queryKey: ['provider', place.provider] })
    await queryClient.invalidateQueries({ queryKey: ['packages'] })
  }
  const save = useMutation({
    mutationFn: (form: { opened: Corrected; body: Corrections }) =>
      saveForm('put', route, { path: pathOf(place), ...form, wanted: { corrections: form.body } }),
    onSuccess: async (corrected) => {
      queryClient.setQueryData(keyOf(place), corrected)
      await refresh()
    },
  })
  const list = useMutation({
    mutationFn: () => listVersion(`${place.provider}/${place.package}`, place.version),
    onSuccess: refresh,
  })
  return { save, list }
}
