/** The topics of a service. The report `databases` lists them. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { useRequest } from './use-request'

interface TopicBody<Setting> {
  name: string
  partitions: number | null
  settings: Record<string, Setting>
}

/** Each read runs commands in a pod and is audited, so it is never repeated unasked. */
export const recordsQuery = (id: string, name: string, partition?: number) =>
  queryOptions({
    queryKey: ['records', id, name, partition],
    queryFn: ({ signal }) =>
      api.get('/services/{id}/topics/records/', { path: { id }, query: { name, partition }, signal }),
    gcTime: 0,
    retry: false,
    refetchOnWindowFocus: false,
    refetchOnReconnect: false,
  })

export const useCreateTopic = (id: string) =>
  useRequest((body: TopicBody<string>) => api.post('/services/{id}/topics/', { path: { id }, body }))

export const useChangeTopic = (id: string) =>
  useRequest((body: TopicBody<string | null>) => api.post('/services/{id}/change-topic/', { path: { id }, body }))

export const useDeleteTopic = (id: string) =>
  useRequest((body: { name: string; confirm: string; skip_backup: boolean }) =>
    api.post('/services/{id}/delete-topic/', { path: { id }, body }),
  )

export const useResetOffsets = (id: string) =>
  useRequest((body: { name: string; group: string; to: string; partition: number | null }) =>
    api.post('/services/{id}/reset-offsets/', { path: { id }, body }),
  )

export const useRestoreTopic = (id: string) =>
  useRequest((body: { name: string; new_name: string; at: string | null }) =>
    api.post('/services/{id}/restore-topic/', { path: { id }, body }),
  )
