/** Undoes the uninstall of a service or stack with one click; a refusal is shown in a dialog. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { api } from '../api/client'
import { useFollow } from '../lib/follow'
import { invalidateSubject } from '../lib/subjects'
import { Button } from './button'
import { ConfirmDialog } from './dialog'
import { Icon } from './icon'

export function RestoreButton({
  noun,
  subject: { id, name },
  org,
  small,
}: {
  noun: 'services' | 'stacks'
  subject: { id: string; name: string }
  org: string
  small?: boolean
}): ReactElement {
  const queryClient = useQueryClient()
  const follow = useFollow(org)
  const restore = useMutation({
    mutationFn: () => api.post(`/${noun}/{id}/restore/`, { path: { id } }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
  const start = () => follow(restore.mutateAsync())
  return (
    <>
      <Button
        small={small}
        variant={small ? 'plain' : 'main'}
        aria-label={`Restore ${name}`}
        busy={restore.isPending}
        onClick={start}
      >
        <Icon name="back" />
        Restore
      </Button>
      {restore.error && (
        <ConfirmDialog
          title={`${name} was not restored`}
          opened
          onClose={restore.reset}
          verb="Retry"
          problem={restore.error}
          onConfirm={start}
        >
          <p>Nothing was changed.</p>
        </ConfirmDialog>
      )}
    </>
  )
}
