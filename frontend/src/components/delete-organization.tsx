/** Confirms the deletion of an organization, by an owner or by an administrator of the portal. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { api } from '../api/client'
import { sessionQuery } from '../lib/session'
import { ConfirmDialog } from './dialog'
import { toast } from './toasts'

export function DeleteOrganizationDialog({
  org,
  route,
  onClose,
  onDeleted,
}: {
  org: string
  route: '/organizations/{org}/' | '/admin/organizations/{org}/'
  onClose: () => void
  onDeleted: () => Promise<unknown>
}): ReactElement {
  const queryClient = useQueryClient()
  const remove = useMutation({
    mutationFn: () => api.delete(route, { path: { org } }),
    onSuccess: async () => {
      await onDeleted()
      onClose()
      toast(`The organization ${org} was deleted.`)
      queryClient.removeQueries({ predicate: ({ queryKey }) => queryKey[1] === org, type: 'inactive' })
      await queryClient.invalidateQueries({ queryKey: sessionQuery.queryKey })
    },
  })
  return (
    <ConfirmDialog
      title={`Delete ${org}`}
      opened
      danger
      verb="Delete"
      typeName={org}
      busy={remove.isPending}
      problem={remove.error}
      onClose={onClose}
      onConfirm={() => remove.mutate()}
    >
      <p>
        Its settings, its own packages, the recovery key of its backups and its audit trail are permanently deleted. Its
        members keep their accounts.
      </p>
    </ConfirmDialog>
  )
}
