/** The people of the organization: owners invite them and set their roles. */

import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Member, Role } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView, Skeleton } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { Moment } from '../../../components/time'
import { limitLabel } from '../../../lib/limit'
import { useMe, useRole } from '../../../lib/session'
import { membersQuery, useMembers } from '../api/members'
import { directRole, indirectRoles } from '../rules/role-sources'
import { InviteDialog } from './invite-dialog'
import { LimitOptions, limitValue, useEnvironmentNames } from './limit-field'
import { roleOptions } from './role-field'

export function PeopleCard({ org, onLeft }: { org: string; onLeft: () => void }): ReactElement {
  const me = useMe()
  const isOwner = useRole() === 'owner'
  const members = useQuery(membersQuery(org))
  const { setRole, setLimit, remove } = useMembers(org)
  const names = useEnvironmentNames(org)
  const hasLimits = names.length > 0 || members.data?.some(({ limit }) => limit)
  const problem = setRole.error ?? setLimit.error
  const [adding, setAdding] = useState(false)
  const [leaving, setLeaving] = useState<Member | null>(null)
  const isSelf = leaving?.email === me.email
  return (
    <section className="card" aria-labelledby="people-head">
      <header>
        <h2 id="people-head">Members</h2>
        {isOwner ? (
          <span className="end">
            <Button small onClick={() => setAdding(true)}>
              Invite a person
            </Button>
          </span>
        ) : (
          <span className="faint small">owners invite people and set roles</span>
        )}
      </header>
      {problem ? (
        <div className="pad">
          <ProblemPanel problem={problem} alert />
        </div>
      ) : null}
      <QueryView
        query={members}
        what="the people"
        skeleton={
          <div className="pad stack">
            <Skeleton />
            <Skeleton />
          </div>
        }
      >
        {(list) => (
          <table className="flat">
            <TableHead columns={['Person', 'Role', ...(hasLimits ? ['Access'] : []), 'Since']} />
            <tbody>
              {list.map((member) => (
                <tr key={member.id}>
                  <td>
                    <b>{member.name || member.email}</b>
                    {member.email === me.email && (
                      <>
                        {' '}
                        <span className="tag">you</span>
                      </>
                    )}
                    {member.is_disabled && (
                      <>
                        {' '}
                        <span className="tag warn">disabled</span>
                      </>
                    )}
                    {member.is_suspended && (
                      <>
                        {' '}
                        <span className="tag warn">suspended until sign-in</span>
                      </>
                    )}
                    {member.name && <div className="small dim break">{member.email}</div>}
                  </td>
                  <td data-l="Role">
                    <div>
                      {isOwner ? (
                        <select
                          className="in role"
                          aria-label={`Role of ${member.email}`}
                          value={directRole(member) ?? ''}
                          disabled={setRole.isPending}
                          onChange={(event) => setRole.mutate({ opened: member, role: event.target.value as Role })}
                        >
                          {!directRole(member) && <option value="">not set</option>}
                          {roleOptions}
                        </select>
                      ) : (
                        member.role
                      )}
                      {indirectRoles(member) && (
                        <div className="small dim break">
                          {isOwner && directRole(member) && 'also '}
                          {indirectRoles(member)}
                        </div>
                      )}
                    </div>
                  </td>
                  {hasLimits && (
                    <td data-l="Access">
                      {isOwner && member.role !== 'owner' ? (
                        <select
                          className="in"
                          aria-label={`Access of ${member.email}`}
                          value={limitValue(member.limit)}
                          disabled={setLimit.isPending}
                          onChange={(event) =>
                            setLimit.mutate({ opened: member, environment: event.target.value || null })
                          }
                        >
                          <LimitOptions names={names} limit={member.limit} />
                        </select>
                      ) : member.limit ? (
                        limitLabel(member.limit)
                      ) : (
                        'whole organization'
                      )}
                    </td>
                  )}
                  <td data-l="Since">{member.joined_at && <Moment at={member.joined_at} />}</td>
                  <td className="right">
                    {member.email === me.email ? (
                      <Button
                        small
                        variant="danger"
                        aria-label="Leave the organization"
                        onClick={() => setLeaving(member)}
                      >
                        Leave
                      </Button>
                    ) : (
                      isOwner && (
                        <Button
                          small
                          variant="danger"
                          aria-label={`Remove ${member.email}`}
                          onClick={() => setLeaving(member)}
                        >
                          Remove
                        </Button>
                      )
                    )}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </QueryView>
      {adding && <InviteDialog org={org} onClose={() => setAdding(false)} />}
      {leaving && (
        <ConfirmDialog
          title={isSelf ? 'Leave the organization' : `Remove ${leaving.name || leaving.email}`}
          opened
          danger
          verb={isSelf ? 'Leave' : 'Remove'}
          busy={remove.isPending}
          problem={remove.error}
          onClose={() => {
            remove.reset()
            setLeaving(null)
          }}
          onConfirm={() =>
            // The promise also settles if leaving has unmounted this card; the dialog shows a failure.
            void remove.mutateAsync(leaving.id).then(
              () => (isSelf ? onLeft() : setLeaving(null)),
              () => {},
            )
          }
        >
          <p>
            {isSelf ? 'You' : 'They'} no longer see the clusters and services of this organization. What{' '}
            {isSelf ? 'you' : 'they'} installed stays.
            {leaving.sources.some(({ via }) => via === 'sso') &&
              ' Single sign-on gives the role back unless it is also removed at the provider.'}
          </p>
        </ConfirmDialog>
      )}
    </section>
  )
}
