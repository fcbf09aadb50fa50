/** The people of the organization: owners invite them and set their roles. */
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Member, Role } from '../../../api/types'
import { Button } from '../../../components/button'
import { CopyButton } from '../../../components/copy-button'
import { ConfirmDialog, Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView, Skeleton } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { Moment } from '../../../components/time'
import { useMe, useRole } from '../../../lib/session'
import { membersQuery, useMembers } from '../api/members'

const roles: { role: Role; description: string }[] = [
  { role: 'owner', description: 'Owner: full access, manages people' },
  { role: 'member', description: 'Member: manages clusters and services' },
  { role: 'viewer', description: 'Viewer: read only' },
]

function AddPerson({ org, onClose }: { org: string; onClose: () => void }): ReactElement {
  const { add } = useMembers(org)
  const me = useMe()
  const problem = add.error ? asProblem(add.error) : null
  const unknown = me.is_staff && problem?.code === 'member.unknown_person'
  const [needsAccount, setNeedsAccount] = useState(false)
  if (add.data?.state === 'invited' && add.data.link) {
    return (
      <Dialog
        title={`${add.data.email} is invited`}
        opened
        onClose={onClose}
        size="32rem"
        footer={
          <Button variant="main" onClick={onClose}>
            Close
          </Button>
        }
      >
        <p>
          They become a member once they accept. They see the invitation when they sign in; you can also send them the
          link:
        </p>
        <div className="row">
          <code className="break">{add.data.link}</code>
          <CopyButton text={add.data.link} label="Copy" />
        </div>
      </Dialog>
    )
  }
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const data = new FormData(event.currentTarget)
    const password = String(data.get('password') ?? '')
    add.mutate(
      {
        email: String(data.get('email')),
        role: String(data.get('role')) as Role,
        ...(password ? { name: String(data.get('name') ?? ''), password } : {}),
      },
      {
        onSuccess: (made) => {
          if (made.state !== 'invited') onClose()
        },
        onError: (error) => {
          if (me.is_staff && asProblem(error).code === 'member.unknown_person') setNeedsAccount(true)
        },
      },
    )
  }
  return (
    <Dialog title="Invite a person" opened onClose={onClose} size="32rem">
      <form className="stack" onSubmit={submit}>
        <Field
          label="Email"
          name="email"
          type="email"
          required
          data-autofocus
          errors={needsAccount && unknown ? undefined : problem?.fields.email}
        />
        <div className="field">
          <label htmlFor="person-role">Role</label>
          <select className="in" id="person-role" name="role" defaultValue="member">
            {roles.map(({ role, description }) => (
              <option key={role} value={role}>
                {description}
              </option>
            ))}
          </select>
        </div>
        {needsAccount && (
          <>
            <p className="dim small">
              Nobody has an account with this address yet. Set an initial password and send it to them; they change it
              under Account.
            </p>
            <Field label="Name" name="name" maxLength={120} />
            <Field
              label="Initial password"
              name="password"
              type="password"
              autoComplete="new-password"
              required
              minLength={8}
              errors={problem?.fields.password}
            />
          </>
        )}
        {problem && !unknown && Object.keys(problem.fields).length === 0 ? (
          <ProblemPanel problem={problem} alert />
        ) : null}
        <FormFooter busy={add.isPending} onCancel={onClose}>
          {needsAccount ? 'Create account' : 'Invite'}
        </FormFooter>
      </form>
    </Dialog>
  )
}

export function PeopleCard({ org, onLeft }: { org: string; onLeft: () => void }): ReactElement {
  const me = useMe()
  const isOwner = useRole() === 'owner'
  const members = useQuery(membersQuery(org))
  const { setRole, remove } = useMembers(org)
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
      {setRole.error ? (
        <div className="pad">
          <ProblemPanel problem={setRole.error} alert />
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
            <TableHead columns={['Person', 'Role', 'Since']} />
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
                    {member.name && <div className="small dim break">{member.email}</div>}
                  </td>
                  <td data-l="Role">
                    {isOwner ? (
                      <select
                        className="in role"
                        aria-label={`Role of ${member.email}`}
                        value={member.role}
                        disabled={setRole.isPending}
                        onChange={(event) => setRole.mutate({ opened: member, role: event.target.value as Role })}
                      >
                        {roles.map(({ role }) => (
                          <option key={role} value={role}>
                            {role}
                          </option>
                        ))}
                      </select>
                    ) : (
                      member.role
                    )}
                  </td>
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
      {adding && <AddPerson org={org} onClose={() => setAdding(false)} />}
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
            remove.mutate(leaving.id, {
              onSuccess: () => {
                setLeaving(null)
                if (isSelf) onLeft()
              },
            })
          }
        >
          <p>
            {isSelf ? 'You' : 'They'} no longer see the clusters and services of this organization. What{' '}
            {isSelf ? 'you' : 'they'} installed stays.
          </p>
        </ConfirmDialog>
      )}
    </section>
  )
}
