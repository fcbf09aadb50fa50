/** The form of healing: one level, and on request a mode for each playbook. */
import { type ReactElement, useState } from 'react'
import type { Values } from '../../../api/types'
import { Icon } from '../../../components/icon'
import { type FieldsProps, type PolicyForm, SpecSelect } from './form-parts'
import { levelOf, levels, type Playbook, specOf } from './rules/healing'

const playbooksOf = (options: Values) => options.playbooks as Playbook[]
const titles: Record<string, string> = { off: 'Off', suggest: 'Report', act: 'Repair automatically' }

function Fields(props: FieldsProps): ReactElement {
  const playbooks = playbooksOf(props.options)
  const chosen = levelOf(props.spec, playbooks)
  const [startsOpen] = useState(!chosen)
  return (
    <>
      <fieldset className="pick">
        <legend className="vh">Level</legend>
        {levels.map((level) => (
          <label className="opt" key={level.title}>
            <input
              type="radio"
              name="healing-level"
              checked={level === chosen}
              onChange={() => props.set(specOf(level, playbooks))}
            />
            <span>
              <b>{level.title}</b>
              <p>{level.text}</p>
            </span>
          </label>
        ))}
      </fieldset>
      <details open={startsOpen}>
        <summary>
          <Icon name="right" className="chev" /> Choose for each kind of failure
        </summary>
        <div className="stack gap-top">
          {playbooks.map(({ name, title, modes }) => (
            <SpecSelect
              {...props}
              key={name}
              name={name}
              label={title}
              choices={modes.map((mode) => [mode, titles[mode] ?? mode])}
            />
          ))}
        </div>
      </details>
    </>
  )
}

export const healingForm: PolicyForm = {
  kind: 'healing',
  title: 'Healing',
  purpose: 'Deleted objects are restored, and manual changes are reported.',
  add: 'Add healing',
  isPermanent: true,
  initial: (_, options) => Object.fromEntries(playbooksOf(options).map((one) => [one.name, one.default])),
  describe: (spec, options) => levelOf(spec, playbooksOf(options)),
  Fields,
}
