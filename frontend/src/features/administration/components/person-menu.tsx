/** What an administrator can do with an account; each action is confirmed first. */
import { useMutation } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { api } from '../../../api/client'
import type { PortalPerson } from '../../../api/types'
import { ConfirmDialog } from '../../../components/dialog'
import { Menu } from '../../../components/menu'
import { OneTimeLinkDialog } from '../../../components/one-time-link'
import { fullTime } from '../../../lib/format'
import { saveForm } from '../../../lib/save-form'
import { useMe } from '../../../lib/session'
import { useRefreshAdministration } from '../api/refresh'

interface Change {
  label: string
  field: 'is_active' | 'is_administrator' | 'is_address_confirmed'
  to: boolean
  effect: string
}
const changes: Change[] = [
  {
    label: 'Confirm address',
    field: 'is_address_confirmed',
    to: true,
    effect: 'The account will get all invitations to this address. Check first that the owner of the address uses it.',
  },
  {
    label: 'Make administrator',
    field: 'is_administrator',
    to: true,
    effect: 'They can then manage the portal, disable any account and reset any password.',
  },
  { label: 'Remove as administrator', field: 'is_administrator', to: false, effect: 'Their roles stay.' },
  { label: 'Enable', field: 'is_active', to: true, effect: 'They can sign in again, with their earlier roles.' },
  {
    label: 'Disable',
    field: 'is_active',
    to: false,
    effect: 'Their sessions end and their API tokens are revoked. Their roles stay, in case you enable them again.',
  },
]

interface Opened {
  person: PortalPerson
  onClose: () => void
}

function ChangeDialog({ person, change, onClose }: Opened & { change: Change }): ReactElement {
  const save = useMutation({
    mutationFn: () =>
      saveForm('patch', '/admin/people/{id}/', {
        path: { id: person.id },
        opened: person,
        body: { [change.field]: change.to },
      }),
    onSuccess: useRefreshAdministration(),
  })
  return (
    <ConfirmDialog
      title={person.email}
      opened
      danger={!change.to}
      verb={change.label}
      busy={save.isPending}
      problem={save.error}
      onClose={onClose}
      onConfirm={() => save.mutate(undefined, { onSuccess: onClose })}
    >
      <p>{change.effect}</p>
    </ConfirmDialog>
  )
}

function ResetDialog({ person, onClose }: Opened): ReactElement {
  const create = useMutation({
    mutationFn: () => api.post('/admin/people/{id}/reset-link/', { path: { id: person.id } }),
  })
  const title = `Reset the password of ${person.email}`
  return create.data ? (
    <OneTimeLinkDialog title={title} link={create.data.link} onClose={onClose}>
      <p>Send them this link. It works once, until {fullTime(create.data.expires_at)}.</p>
    </OneTimeLinkDialog>
  ) : (
    <ConfirmDialog
      title={title}
      opened
      verb="Create link"
      busy={create.isPending}
      problem={create.error}
      onClose={onClose}
      onConfirm={() => create.mutate()}
    >
      <p>You get a link with which they choose a new password. Their organizations see this in the audit trail.</p>
    </ConfirmDialog>
  )
}

function LiftDialog({ person, onClose }: Opened): ReactElement {
  const lift = useMutation({
    mutationFn: () => api.post('/admin/people/{id}/lift-limits/', { path: { id: person.id } }),
    onSuccess: useRefreshAdministration(),
  })
  return (
    <ConfirmDialog
      title={person.email}
      opened
      verb="Remove limits"
      busy={lift.isPending}
      problem={lift.error}
      onClose={onClose}
      onConfirm={() => lift.mutate(undefined, { onSuccess: onClose })}
    >
      <p>They and the organizations from their sign-up can then use as much as any other. This cannot be undone.</p>
    </ConfirmDialog>
  )
}

export function PersonMenu({ person }: { person: PortalPerson }): ReactElement {
  const isSelf = useMe().id === person.id
  const [chosen, choose] = useState<Change | 'reset' | 'lift' | null>(null)
  const opened = { person, onClose: () => choose(null) }
  const items = [
    {
      label: 'Reset password',
      disabled: person.is_active ? undefined : 'Enable the account first.',
      onSelect: () => choose('reset'),
    },
    ...(person.has_sign_up_limits ? [{ label: 'Remove sign-up limits', onSelect: () => choose('lift') }] : []),
    ...changes
      .filter(({ field, to }) => person[field] !== to)
      .map((change) => ({
        label: change.label,
        danger: !change.to,
        disabled: isSelf ? 'Ask another administrator.' : undefined,
        onSelect: () => choose(change),
      })),
  ]
  return (
    <>
      <Menu label={`Actions for ${person.email}`} items={items} />
      {chosen === 'reset' && <ResetDialog {...opened} />}
      {chosen === 'lift' && <LiftDialog {...opened} />}
      {chosen && typeof chosen === 'object' && <ChangeDialog {...opened} change={chosen} />}
    </>
  )
}
