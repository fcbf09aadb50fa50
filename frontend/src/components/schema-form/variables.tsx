/** Environment variables, one row each. A stored secret shows only its name. */
import { type ClipboardEvent, type ReactElement, useState } from 'react'
import type { Json } from '../../api/types'
import { parseDotenv } from '../../lib/form/dotenv'
import { isMask } from '../../lib/form/masks'
import { useReportParseError } from '../../lib/form/parse-errors'
import { getPath, treeOf } from '../../lib/form/values'
import { Button } from '../button'
import { useSchemaForm } from './context'
import { aria, type ControlProps, focus } from './control-props'

/** Takes over a pasted text of several lines, whose line breaks an input would drop. */
const onLines = (take: (text: string) => void) => (event: ClipboardEvent) => {
  const text = event.clipboardData.getData('text')
  if (!text.trim().includes('\n')) return
  event.preventDefault()
  take(text)
}

export function VariablesControl(props: ControlProps): ReactElement {
  const { onChange, isChanged, stored, report } = useSchemaForm()
  const { path, title, schema } = props.field
  const [typed, setTyped] = useState('')
  const [error, setError] = useState('')
  useReportParseError(report, path, typed.trim() ? `${title}: add what you have typed, or clear it.` : null)
  const isSecret = treeOf(schema.additionalProperties).writeOnly === true
  const given = treeOf(props.value)
  const kept = Object.entries(treeOf(getPath(stored, path))).flatMap(([name, value]) =>
    isMask(value) || value === '••••' ? [name] : [],
  )
  // A secret that is left out stays; null removes it.
  const removed = kept.filter((name) => !(name in given) && isChanged(`${path}.${name}`))
  const names = [...new Set([...kept, ...Object.keys(given)])].filter((name) => !removed.includes(name)).sort()
  const set = (name: string, value: Json | undefined) => onChange(`${path}.${name}`, value)
  const add = (text: string) => {
    const parsed = parseDotenv(text, { allowsBareNames: !text.trim().includes('\n') })
    if (typeof parsed === 'number')
      return setError(`Line ${parsed} is not NAME=value. A name has letters, digits and underscores.`)
    const added = parsed.filter(([name, value]) => value !== '' || !names.includes(name))
    onChange(path, {
      ...Object.fromEntries(removed.map((name) => [name, null])),
      ...given,
      ...Object.fromEntries(added),
    })
    setTyped('')
    setError('')
    if (parsed[0]?.[1] === '') focus(`${props.id}-${parsed[0][0]}`)
  }
  return (
    <div className="entries">
      {names.map((name) => {
        const isKept = kept.includes(name)
        const text = given[name] === '••••' ? '' : String(given[name] ?? '')
        const unchanged = getPath(stored, `${path}.${name}`) === '••••' ? '••••' : undefined
        const Input = text.includes('\n') && !isSecret && !isKept ? 'textarea' : 'input'
        return (
          <div key={name} className="variable">
            <label className="mono break" htmlFor={`${props.id}-${name}`}>
              {name}
            </label>
            <Input
              id={`${props.id}-${name}`}
              className={Input === 'input' ? 'in mono' : 'in mono area'}
              {...(isSecret || isKept ? { type: 'password', autoComplete: 'new-password' } : { autoComplete: 'off' })}
              spellCheck={false}
              placeholder={isKept ? 'Unchanged' : ''}
              value={text}
              onChange={({ target }) => set(name, isKept && target.value === '' ? unchanged : target.value)}
              onPaste={Input === 'input' ? onLines((lines) => set(name, lines)) : undefined}
            />
            <Button
              small
              aria-label={`Remove ${name}`}
              onClick={() => {
                set(name, isKept ? null : undefined)
                focus(props.id)
              }}
            >
              Remove
            </Button>
          </div>
        )
      })}
      <span className="with-unit">
        <input
          id={props.id}
          className="in mono"
          autoComplete="off"
          spellCheck={false}
          placeholder="NAME, or paste a .env file"
          value={typed}
          onChange={(event) => {
            setTyped(event.target.value)
            setError('')
          }}
          onPaste={onLines(add)}
          onKeyDown={(event) => {
            if (event.key !== 'Enter') return
            event.preventDefault()
            if (typed.trim()) add(typed)
          }}
          {...aria({ ...props, invalid: props.invalid || error !== '' })}
        />
        <Button small aria-label={`Add to ${title}`} onClick={() => (typed.trim() ? add(typed) : focus(props.id))}>
          Add
        </Button>
      </span>
      {error && (
        <span className="help danger-text" role="alert">
          {error}
        </span>
      )}
    </div>
  )
}
