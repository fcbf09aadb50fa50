/** The user's organizations and invitations: create one, accept or decline. */
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate } from '@tanstack/react-router'
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem } from '../../api/client'
import { Button } from '../../components/button'
import { Dialog, FormFooter } from '../../components/dialog'
import { Field } from '../../components/field'
import { PageHead } from '../../components/page'
import { ProblemPanel } from '../../components/problem-panel'
import { QueryView, Skeleton } from '../../components/states'
import { TimeAgo } from '../../components/time'
import { useMe } from '../../lib/session'
import { ownInvitationsQuery, useAnswerInvitation } from './api/invitations'
import { useCreateOrganization } from './api/organizations'

function NewOrganization({ onClose }: { onClose: () => void }): ReactElement {
  const create = useCreateOrganization()
  const navigate = useNavigate()
  const problem = create.error ? asProblem(create.error) : null
  const errors = problem?.fields.name ?? problem?.fields.slug
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const name = String(new FormData(event.currentTarget).get('name')).trim()
    create.mutate(name, { onSuccess: ({ slug }) => void navigate({ to: '/o/$org', params: { org: slug } }) })
  }
  return (
    <Dialog title="New organization" opened onClose={onClose} size="32rem">
      <form className="stack" onSubmit={submit}>
        <Field
          label="Name"
          name="name"
          required
          maxLength={80}
          data-autofocus
          errors={errors}
          help="Only its members can see its clusters and services. You will be its owner."
        />
        {problem && !errors ? <ProblemPanel problem={problem} alert /> : null}
        <FormFooter busy={create.isPending} onCancel={onClose}>
          Create organization
        </FormFooter>
      </form>
    </Dialog>
  )
}

function InvitationsCard(): ReactElement {
  const me = useMe()
  const invitations = useQuery(ownInvitationsQuery)
  const answer = useAnswerInvitation()
  return (
    <section className="card" aria-labelledby="invitations-head">
      <header>
        <h2 id="invitations-head">Invitations</h2>
      </header>
      {answer.error ? (
        <div className="pad">
          <ProblemPanel problem={answer.error} alert />
        </div>
      ) : null}
      <QueryView
        query={invitations}
        what="your invitations"
        skeleton={
          <div className="pad stack">
            <Skeleton />
          </div>
        }
        isEmpty={(list) => list.length === 0}
        empty={<div className="pad dim">No invitations for {me.email}. If you were sent a link, open it.</div>}
      >
        {(list) => (
          <table className="flat">
            <thead>
              <tr>
                <th>Organization</th>
                <th>Your role</th>
                <th>Invited</th>
                <th>
                  <span className="vh">Response</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {list.map((invitation) => (
                <tr key={invitation.id}>
                  <td>
                    <b className="break">{invitation.organization.name}</b>
                  </td>
                  <td data-l="Your role">{invitation.role}</td>
                  <td data-l="Invited">
                    <span>
                      <TimeAgo at={invitation.invited_at} />
                      {invitation.invited_by && <span className="small dim"> by {invitation.invited_by}</span>}
                    </span>
                  </td>
                  <td className="right">
                    <span className="row end-row">
                      <Button
                        small
                        busy={answer.isPending && answer.variables.id === invitation.id}
                        aria-label={`Accept the invitation to ${invitation.organization.name}`}
                        onClick={() => answer.mutate({ id: invitation.id, accepts: true })}
                      >
                        Accept
                      </Button>
                      <Button
                        small
                        disabled={answer.isPending}
                        aria-label={`Decline the invitation to ${invitation.organization.name}`}
                        onClick={() => answer.mutate({ id: invitation.id, accepts: false })}
                      >
                        Decline
                      </Button>
                    </span>
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </QueryView>
    </section>
  )
}

export function OrganizationsPage(): ReactElement {
  const { organizations } = useMe()
  const [creating, setCreating] = useState(false)
  return (
    <>
      <PageHead
        title="Organizations"
        lead="Clusters and services belong to an organization. Only its members can see them."
        acts={
          <Button variant="main" onClick={() => setCreating(true)}>
            New organization
          </Button>
        }
      />
      <InvitationsCard />
      <section className="card" aria-labelledby="organizations-head">
        <header>
          <h2 id="organizations-head">Your organizations</h2>
        </header>
        {organizations.length === 0 ? (
          <div className="pad dim">You are not in an organization yet. Create one, or ask an owner to invite you.</div>
        ) : (
          <table className="flat">
            <thead>
              <tr>
                <th>Organization</th>
                <th>Your role</th>
                <th>
                  <span className="vh">Members</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {organizations.map(({ slug, name, role }) => (
                <tr key={slug}>
                  <td>
                    <Link to="/o/$org" params={{ org: slug }}>
                      <b className="break">{name}</b>
                    </Link>
                  </td>
                  <td data-l="Your role">{role}</td>
                  <td className="right">
                    <Link to="/o/$org/settings/members" params={{ org: slug }} aria-label={`Members of ${name}`}>
                      Members
                    </Link>
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </section>
      {creating && <NewOrganization onClose={() => setCreating(false)} />}
    </>
  )
}
