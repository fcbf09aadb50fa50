/** Text files by their paths. A stored file is secret, and shows only its path. */
import { type ReactElement, useState } from 'react'
import type { Json } from '../../api/types'
import { useReportParseError } from '../../lib/form/parse-errors'
import { getPath, treeOf } from '../../lib/form/values'
import { Button } from '../button'
import { useSchemaForm } from './context'
import { aria, type ControlProps, focus } from './control-props'

export function FilesControl(props: ControlProps): ReactElement {
  const { onChange, ownOf, stored, report } = useSchemaForm()
  const { path, title } = props.field
  const [typed, setTyped] = useState('')
  const own = treeOf(ownOf(path))
  const kept = treeOf(getPath(stored, path))
  // A stored file that is left out stays; null removes it.
  const names = Object.keys({ ...kept, ...own })
    .filter((name) => own[name] !== null)
    .sort()
  const empty = names.find((name) => own[name] === '')
  const unfinished = empty ? `${empty} is empty. Enter its text, or remove it.` : null
  useReportParseError(report, path, typed.trim() ? `${title}: add the path you have typed, or clear it.` : unfinished)
  // The whole map is set, since the names have dots.
  const set = (name: string, value: Json | undefined) => {
    const { [name]: _, ...others } = own
    onChange(path, value === undefined ? others : { ...others, [name]: value })
  }
  const add = () => {
    const name = typed.trim()
    if (name && !names.includes(name)) set(name, '')
    setTyped('')
    focus(name ? `${props.id}-${name}` : props.id)
  }
  return (
    <div className="entries">
      {names.map((name) => (
        <div key={name} className="variable file">
          <label className="mono break" htmlFor={`${props.id}-${name}`}>
            {name}
          </label>
          <textarea
            id={`${props.id}-${name}`}
            className="in mono area"
            rows={4}
            autoComplete="off"
            spellCheck={false}
            placeholder={name in kept ? 'Unchanged' : ''}
            value={typeof own[name] === 'string' ? own[name] : ''}
            onChange={({ target }) => set(name, name in kept && target.value === '' ? undefined : target.value)}
          />
          <Button
            small
            aria-label={`Remove ${name}`}
            onClick={() => {
              set(name, name in kept ? null : undefined)
              focus(props.id)
            }}
          >
            Remove
          </Button>
        </div>
      ))}
      <span className="with-unit">
        <input
          id={props.id}
          className="in mono"
          autoComplete="off"
          spellCheck={false}
          placeholder="/app/src/config.toml"
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
          onKeyDown={(event) => {
            if (event.key !== 'Enter') return
            event.preventDefault()
            add()
          }}
          {...aria(props)}
        />
        <Button small aria-label={`Add to ${title}`} onClick={add}>
          Add
        </Button>
      </span>
    </div>
  )
}
