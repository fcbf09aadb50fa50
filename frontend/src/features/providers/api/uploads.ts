/** Publishing an archive: it is uploaded on hold, reviewed, and then listed. */
import { queryOptions, useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { api } from '../../../api/client'
import type { Upload } from '../../../api/types'
import { providerPackagesQuery } from '../../../lib/providers'
import { listVersion } from './package-states'

const active = ['queued', 'running', 'verifying', 'cancelling']

export const uploadQuery = (provider: string, id: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'uploads', id],
    queryFn: ({ signal }) => api.get('/providers/{slug}/uploads/{id}/', { path: { slug: provider, id }, signal }),
  })

/** The bytes of a file as base64. */
function base64Of(file: File): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(String(reader.result).split(',')[1] ?? '')
    reader.onerror = () => reject(reader.error ?? new Error('The file cannot be read.'))
    reader.readAsDataURL(file)
  })
}

export function useUpload(provider: string) {
  const queryClient = useQueryClient()
  const [id, setId] = useState('')
  const send = useMutation({
    mutationFn: async (file: File) =>
      api.post('/providers/{slug}/versions/', {
        path: { slug: provider },
        body: { archive: await base64Of(file), hold: true },
      }),
    onMutate: () => setId(''),
    onSuccess: (operation) => setId(operation.id),
  })
  const progress = useQuery({ ...uploadQuery(provider, id), enabled: id !== '' })
  const list = useMutation({
    mutationFn: ({ package: name, version }: Pick<Upload, 'package' | 'version'>) =>
      listVersion(`${provider}/${name}`, version),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: ['provider'] }),
  })
  const isChecked = progress.data?.state === 'succeeded'
  useEffect(() => {
    if (isChecked) void queryClient.invalidateQueries({ queryKey: providerPackagesQuery(provider).queryKey })
  }, [isChecked, provider, queryClient])
  const isBusy = send.isPending || (id !== '' && (!progress.data || active.includes(progress.data.state)))
  return { send, upload: isBusy ? undefined : progress.data, isBusy, list }
}
