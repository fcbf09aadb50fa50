/** The users and databases inside a service. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { useRequest } from './use-request'

export type Level = 'read' | 'write' | 'owner' | 'granted'

export const usersQuery = (id: string) =>
  queryOptions({
    queryKey: ['service', id, 'users'],
    queryFn: ({ signal }) => api.get('/services/{id}/users/', { path: { id }, signal }),
  })

export const useCreateUser = (id: string) =>
  useRequest((body: { name: string; access: Level; database: string; options: Record<string, string> }) =>
    api.post('/services/{id}/users/', { path: { id }, body }),
  )

export const useRotate = (id: string) =>
  useRequest((body: { name: string; everything: boolean; overlap_minutes: number }) =>
    api.post('/services/{id}/users/rotate/', { path: { id }, body }),
  )

export const useDeleteUser = (id: string) =>
  useRequest((name: string) => api.post('/services/{id}/users/delete/', { path: { id }, body: { name } }))

export const useCreateDatabase = (id: string) =>
  useRequest((body: { name: string; app: string }) => api.post('/services/{id}/databases/', { path: { id }, body }))

export const useDeleteDatabase = (id: string) =>
  useRequest((body: { name: string; confirm: string; skip_backup: boolean }) =>
    api.post('/services/{id}/delete-database/', { path: { id }, body }),
  )
