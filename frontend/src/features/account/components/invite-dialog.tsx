/** Invites an address, and shows the invitation's one-time link. */

import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useState } from 'react'
import type { Member, Role } from '../../../api/types'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { FormProblem, fieldErrors } from '../../../components/form-problem'
import { OneTimeLinkDialog } from '../../../components/one-time-link'
import { invitedQuery } from '../api/invitations'
import { useMembers } from '../api/members'
import { LimitField } from './limit-field'
import { RoleField } from './role-field'

const mailSentences = {
  none: 'This portal has no mail server.',
  sending: 'The mail is being sent.',
  sent: 'The mail was sent.',
  failed: 'The mail was not sent.',
}

export function InvitationLinkDialog({
  org,
  invited,
  onClose,
}: {
  org: string
  invited: Member
  onClose: () => void
}): ReactElement {
  const current = useQuery(invitedQuery(org)).data?.find(({ id }) => id === invited.id)
  const state = (current ?? invited).mail_state ?? 'none'
  return (
    <OneTimeLinkDialog title={`${invited.email} is invited`} link={invited.link ?? ''} onClose={onClose}>
      <p role="status">
        {mailSentences[state]} {current?.mail_error}
      </p>
      {invited.link ? (
        <p>
          {state === 'none' || state === 'failed' ? 'Send' : 'You can also send'} them this link. It works once, for 7
          days.
        </p>
      ) : (
        <p>A new organization's links are sent only by mail. They work once, for 7 days.</p>
      )}
    </OneTimeLinkDialog>
  )
}

export function InviteDialog({ org, onClose }: { org: string; onClose: () => void }): ReactElement {
  const { add } = useMembers(org)
  const [role, setRole] = useState<Role>('member')
  if (add.data) return <InvitationLinkDialog org={org} invited={add.data} onClose={onClose} />
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    const environment = String(form.get('environment') ?? '')
    add.mutate({ email: String(form.get('email')), role, ...(environment && { environment }) })
  }
  return (
    <Dialog title="Invite a person" opened onClose={onClose} size="32rem">
      <form className="stack" onSubmit={submit}>
        <Field
          label="Email"
          name="email"
          type="email"
          required
          help="They do not need an account yet."
          errors={fieldErrors(add.error).email}
        />
        <RoleField role={role} onChange={setRole} />
        {role !== 'owner' && <LimitField org={org} />}
        <FormProblem error={add.error} fields={['email']} />
        <FormFooter busy={add.isPending} onCancel={onClose}>
          Invite
        </FormFooter>
      </form>
    </Dialog>
  )
}
