/** Confirms the deletion of a database or a topic, by default after a backup. */
import { type ReactElement, useState } from 'react'
import { ConfirmDialog } from '../../../components/dialog'
import { useFollow } from '../../../lib/follow'
import type { useDeleteDatabase } from '../api/users'
import { useService } from '../use-service'

export function DeleteDataDialog({
  noun,
  name,
  remove,
  onClose,
  children,
}: {
  noun: string
  name: string
  remove: ReturnType<typeof useDeleteDatabase>
  onClose: () => void
  children: string
}): ReactElement {
  const [takesBackup, setTakesBackup] = useState(true)
  const follow = useFollow(useService().org)
  return (
    <ConfirmDialog
      title={`Delete the ${noun} ${name}`}
      opened
      danger
      verb="Delete"
      typeName={name}
      busy={remove.isPending}
      problem={remove.error}
      onClose={() => {
        remove.reset()
        onClose()
      }}
      onConfirm={() => follow(remove.mutateAsync({ name, confirm: name, skip_backup: !takesBackup }))}
    >
      <p>{children}</p>
      <label className="row gap-top">
        <input type="checkbox" checked={takesBackup} onChange={({ target }) => setTakesBackup(target.checked)} />
        <span>Take a backup first</span>
      </label>
    </ConfirmDialog>
  )
}
