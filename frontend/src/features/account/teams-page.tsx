/** The teams of the organization. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Team } from '../../api/types'
import { Button } from '../../components/button'
import { ConfirmDialog } from '../../components/dialog'
import { Empty, QueryView } from '../../components/states'
import { TableHead } from '../../components/table-head'
import { useOrg, useRole } from '../../lib/session'
import { teamsQuery, useDeleteTeam } from './api/teams'
import { TeamDialog } from './components/team-dialog'

function DeleteTeam({ org, team, onClose }: { org: string; team: Team; onClose: () => void }): ReactElement {
  const remove = useDeleteTeam(org)
  return (
    <ConfirmDialog
      title={`Delete ${team.name}`}
      opened
      danger
      verb="Delete"
      busy={remove.isPending}
      problem={remove.error}
      onClose={onClose}
      onConfirm={() => remove.mutate(team.id, { onSuccess: onClose })}
    >
      <p>Its members stay in the organization, with the roles that they have without this team.</p>
    </ConfirmDialog>
  )
}

export function TeamsPage(): ReactElement {
  const org = useOrg()
  const isOwner = useRole() === 'owner'
  const [editing, setEditing] = useState<{ team?: Team } | null>(null)
  const [deleting, setDeleting] = useState<Team | null>(null)
  return (
    <section className="card" aria-labelledby="teams-head">
      <header>
        <h2 id="teams-head">Teams</h2>
        {isOwner ? (
          <span className="end">
            <Button small onClick={() => setEditing({})}>
              New team
            </Button>
          </span>
        ) : (
          <span className="faint small">owners manage teams</span>
        )}
      </header>
      <QueryView
        query={useQuery(teamsQuery(org))}
        what="the teams"
        isEmpty={(teams) => teams.length === 0}
        empty={
          <Empty title="No teams yet">A team gives its role to a group of members, such as everybody on call.</Empty>
        }
      >
        {(teams) => (
          <table className="flat">
            <TableHead columns={['Team', 'Role']} />
            <tbody>
              {teams.map((team) => (
                <tr key={team.id}>
                  <td>
                    <b className="break">{team.name}</b>
                    <div className="small dim break">{team.members.join(', ') || 'No members yet'}</div>
                  </td>
                  <td data-l="Role">{team.role}</td>
                  <td className="right">
                    {isOwner && (
                      <span className="row end-row">
                        <Button small aria-label={`Edit ${team.name}`} onClick={() => setEditing({ team })}>
                          Edit
                        </Button>
                        <Button
                          small
                          variant="danger"
                          aria-label={`Delete ${team.name}`}
                          onClick={() => setDeleting(team)}
                        >
                          Delete
                        </Button>
                      </span>
                    )}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </QueryView>
      {editing && <TeamDialog org={org} team={editing.team} onClose={() => setEditing(null)} />}
      {deleting && <DeleteTeam org={org} team={deleting} onClose={() => setDeleting(null)} />}
    </section>
  )
}
