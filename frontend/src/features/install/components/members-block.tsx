/** A stack's members: their names, bindings, and which are optional. */
import type { ReactElement } from 'react'
import type { Package } from '../../../api/types'
import { Tile } from '../../../components/tile'
import { bindableLabel } from '../../../lib/bindable'
import type { FormField } from '../../../lib/form/fields'
import { getPath, setPath, unsetPath } from '../../../lib/form/values'
import { requestsText } from '../../../lib/format'
import { installTexts } from '../rules/texts'
import type { InstallFormState } from '../use-install-form'

/** The choice between a new member and an existing service in its place. */
function Replacement({ field, state }: { field: FormField; state: InstallFormState }): ReactElement {
  const { values, secrets } = state
  const chosen = String(getPath(values, field.path) ?? '')
  const existing = (state.bindable ?? []).filter((each) => each.type === field.form.accepts)
  const choose = (secret: string) =>
    state.setValues(secret ? setPath(values, field.path, secret) : unsetPath(values, field.path), secrets)
  return (
    <select className="in" aria-label={field.title} value={chosen} onChange={({ target }) => choose(target.value)}>
      <option value="">Install a new one</option>
      {chosen && !existing.some((each) => each.secret === chosen) && <option>{chosen}</option>}
      {existing.map((each) => (
        <option key={each.secret} value={each.secret}>
          Use {bindableLabel(each)}
        </option>
      ))}
    </select>
  )
}

export function MembersBlock(props: { item: Package; fields: FormField[]; state: InstallFormState }): ReactElement {
  const { item, fields, state } = props
  const { name, without, setWithout: onWithout } = state
  const plan = state.plan?.name
  const titles = new Map(item.members.map((each) => [each.name, each.title]))
  const toggle = (member: string) =>
    onWithout(without.includes(member) ? without.filter((each) => each !== member) : [...without, member])
  return (
    <fieldset className="block">
      <legend>Services</legend>
      <p className="lead">
        Installed in this order. Each is a separate service that can be changed and scaled individually later.
      </p>
      <ul className="plain-list members">
        {item.members.map((member) => {
          const left = without.includes(member.name)
          const bound = member.bound_to
            .filter((each) => !without.includes(each))
            .map((each) => titles.get(each) ?? each)
          const asks = member.plans.find((each) => each.plan === plan)?.requests
          const field = fields.find((each) => each.form.replaces === member.name)
          return (
            <li key={member.name} className={left && !field ? 'faint' : undefined}>
              <Tile iconUrl={member.icon_url} />
              <span className="grow break">
                <b>{name ? `${name}-${member.name}` : member.title}</b>{' '}
                <span className="dim">
                  {member.package_title} {member.app_version}
                </span>
                <span className="small dim member-note">
                  {left
                    ? field
                      ? 'The main database of the existing service is used, with its data.'
                      : 'Skipped.'
                    : [asks ? requestsText(asks) : '', bound.length ? installTexts.boundTo(bound) : '']
                        .filter(Boolean)
                        .join('; ')}
                </span>
              </span>
              {field && <Replacement field={field} state={state} />}
              {member.optional && !field && (
                <label className="small">
                  <input
                    type="checkbox"
                    aria-label={`Install ${member.title}`}
                    checked={!left}
                    onChange={() => toggle(member.name)}
                  />{' '}
                  Install
                </label>
              )}
            </li>
          )
        })}
      </ul>
    </fieldset>
  )
}
