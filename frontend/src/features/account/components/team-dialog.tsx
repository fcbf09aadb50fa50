/** Creates or edits a team. */
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useState } from 'react'
import type { Role, Team } from '../../../api/types'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { FormProblem, fieldErrors } from '../../../components/form-problem'
import { QueryView } from '../../../components/states'
import { membersQuery } from '../api/members'
import { useSaveTeam } from '../api/teams'
import { RoleField } from './role-field'

export function TeamDialog({ org, team, onClose }: { org: string; team?: Team; onClose: () => void }): ReactElement {
  const save = useSaveTeam(org, team)
  const people = useQuery(membersQuery(org))
  const [name, setName] = useState(team?.name ?? '')
  const [role, setRole] = useState<Role>(team?.role ?? 'viewer')
  const [members, setMembers] = useState(team?.members ?? [])
  const toggle = (email: string) =>
    setMembers(members.includes(email) ? members.filter((each) => each !== email) : [...members, email].sort())
  const submit = (event: FormEvent) => {
    event.preventDefault()
    save.mutate({ name, role, members }, { onSuccess: onClose })
  }
  return (
    <Dialog title={team ? `Edit ${team.name}` : 'New team'} opened onClose={onClose} size="32rem">
      <form className="stack" onSubmit={submit}>
        <Field
          label="Name"
          required
          maxLength={80}
          value={name}
          errors={fieldErrors(save.error).name}
          onChange={(event) => setName(event.target.value)}
        />
        <RoleField role={role} onChange={setRole} />
        <fieldset className="field" aria-label="Members">
          <b className="small">Members</b>
          <QueryView query={people} what="the people">
            {(list) =>
              list.map((person) => (
                <label key={person.id} className="row tight">
                  <input
                    type="checkbox"
                    checked={members.includes(person.email)}
                    onChange={() => toggle(person.email)}
                  />
                  <span className="break grow">{person.name ? `${person.name} (${person.email})` : person.email}</span>
                </label>
              ))
            }
          </QueryView>
        </fieldset>
        <FormProblem error={save.error} fields={['name']} />
        <FormFooter busy={save.isPending} onCancel={onClose}>
          {team ? 'Save' : 'Create team'}
        </FormFooter>
      </form>
    </Dialog>
  )
}
