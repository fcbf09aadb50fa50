/** The organization's pending invitations. */

import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Invitation } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { ProblemPanel } from '../../../components/problem-panel'
import { TableHead } from '../../../components/table-head'
import { TimeAgo } from '../../../components/time'
import { limitLabel } from '../../../lib/limit'
import { useRole } from '../../../lib/session'
import { invitedQuery } from '../api/invitations'
import { useMembers } from '../api/members'
import { InvitationLinkDialog } from './invite-dialog'

function linkState({ link_expires_at, mail_state, mail_error }: Invitation): string {
  if (!link_expires_at || Date.parse(link_expires_at) < Date.now()) return 'The link has expired'
  return { none: 'Not mailed', sending: 'Being mailed', sent: 'Mailed', failed: `Not mailed. ${mail_error}` }[
    mail_state
  ]
}

export function InvitedCard({ org }: { org: string }): ReactElement | null {
  const isOwner = useRole() === 'owner'
  const { data, error } = useQuery(invitedQuery(org))
  const { remove, renewLink } = useMembers(org)
  const [ending, setEnding] = useState<Invitation | null>(null)
  if (error && !data) return <ProblemPanel problem={error} />
  if (!data?.length) return null
  return (
    <section className="card" aria-labelledby="invited-head">
      <header>
        <h2 id="invited-head">Invited</h2>
        <span className="faint small">members once they accept</span>
      </header>
      <table className="flat">
        <TableHead columns={['Person', 'Role', 'Invited']} />
        <tbody>
          {data.map((invitation) => (
            <tr key={invitation.id}>
              <td>
                <b className="break">{invitation.email}</b>
                <div className="small dim break">{linkState(invitation)}</div>
              </td>
              <td data-l="Role">
                {invitation.role}
                {invitation.limit && `, limited to ${limitLabel(invitation.limit)}`}
              </td>
              <td data-l="Invited">
                <span>
                  <TimeAgo at={invitation.invited_at} />
                  {invitation.invited_by && <span className="small dim break"> by {invitation.invited_by}</span>}
                </span>
              </td>
              <td className="right">
                <span className="row end-row">
                  {isOwner && (
                    <Button
                      small
                      aria-label={`Renew link of ${invitation.email}`}
                      busy={renewLink.isPending && renewLink.variables === invitation.id}
                      onClick={() => renewLink.mutate(invitation.id)}
                    >
                      Renew link
                    </Button>
                  )}
                  {isOwner && (
                    <Button
                      small
                      variant="danger"
                      aria-label={`Withdraw the invitation of ${invitation.email}`}
                      onClick={() => setEnding(invitation)}
                    >
                      Withdraw
                    </Button>
                  )}
                </span>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {renewLink.error && (
        <div className="pad">
          <ProblemPanel problem={renewLink.error} alert />
        </div>
      )}
      {renewLink.data && <InvitationLinkDialog org={org} invited={renewLink.data} onClose={renewLink.reset} />}
      {ending && (
        <ConfirmDialog
          title={`Withdraw the invitation of ${ending.email}`}
          opened
          danger
          verb="Withdraw"
          busy={remove.isPending}
          problem={remove.error}
          onClose={() => {
            remove.reset()
            setEnding(null)
          }}
          onConfirm={() => remove.mutate(ending.id, { onSuccess: () => setEnding(null) })}
        >
          <p>They can no longer accept it. You can invite them again.</p>
        </ConfirmDialog>
      )}
    </section>
  )
}
