/** Which group of the provider has which role. */
import { type FormEvent, type ReactElement, useId } from 'react'
import type { Role } from '../../../api/types'
import { Button } from '../../../components/button'
import { Field } from '../../../components/field'
import { toast } from '../../../components/toasts'
import { type SettingsProps, useChangeSettings } from '../api/settings'
import { Card } from './card'
import { SignInProblem } from './sign-in-problem'

const roles: Role[] = ['viewer', 'operator', 'member', 'owner']

export function MappingsCard(props: SettingsProps): ReactElement {
  const { mappings, last_test } = props.settings
  const change = useChangeSettings(props)
  const id = useId()
  const add = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const form = event.currentTarget
    const text = (name: string) => String(new FormData(form).get(name)).trim()
    const added = { group: text('group'), organization: props.org || text('organization'), role: text('role') as Role }
    const others = mappings.filter((each) => each.group !== added.group || each.organization !== added.organization)
    change.mutate({ mappings: [...others, added] }, { onSuccess: () => form.reset() })
  }
  const remove = (index: number) =>
    change.mutate(
      { mappings: mappings.filter((_, place) => place !== index) },
      {
        onSuccess: () =>
          toast('The mapping is removed.', { label: 'Undo', onClick: () => change.mutate({ mappings }) }),
      },
    )
  return (
    <Card title="Groups and roles">
      {mappings.length === 0 && <p className="dim">No group has a role yet, so only invited people can join.</p>}
      {mappings.map(({ group, organization, role }, index) => (
        <div className="row" key={`${organization} ${role} ${group}`}>
          <p className="grow break">
            <code>{group}</code> → {role} of {organization}
          </p>
          <Button
            small
            aria-label={`Remove ${group} from ${organization}`}
            disabled={change.isPending}
            onClick={() => remove(index)}
          >
            Remove
          </Button>
        </div>
      ))}
      <form className="stack" onSubmit={add}>
        <Field
          label="Group"
          name="group"
          list={`${id}-groups`}
          required
          maxLength={300}
          help="* is everybody at the provider."
        />
        <datalist id={`${id}-groups`}>
          {last_test?.groups.map((group) => (
            <option key={group} value={group} />
          ))}
        </datalist>
        {!props.org && (
          <Field label="Organization" name="organization" required maxLength={40} help="Its short name." />
        )}
        <div className="field">
          <label htmlFor={id}>Role</label>
          <select className="in" id={id} name="role">
            {roles.map((role) => (
              <option key={role}>{role}</option>
            ))}
          </select>
        </div>
        <SignInProblem error={change.error} />
        <Button type="submit" busy={change.isPending}>
          Add mapping
        </Button>
      </form>
    </Card>
  )
}
