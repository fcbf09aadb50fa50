/** A list of objects, such as users or topics: one field group per entry. */
import type { ComponentType, ReactElement } from 'react'
import type { Json, Values } from '../../api/types'
import { entryFields, exampleOf } from '../../lib/form/entries'
import { errorsAt } from '../../lib/form/validate'
import { isTree, sameJson } from '../../lib/form/values'
import { Button } from '../button'
import { SchemaFormContext, type SchemaFormState, useSchemaForm } from './context'
import { type ControlProps, focus } from './control-props'

const idOf = (list: ControlProps, path: string) => `${list.id}${path.slice(list.field.path.length)}`

/** `control` renders a field of an entry; it is passed in because it also renders lists. */
interface RowsProps extends ControlProps {
  control: ComponentType<ControlProps>
}

interface EntryProps {
  list: RowsProps
  entry: Values
  number: number
  onEntry: (entry: Values) => void
  onRemove: () => void
}

function Entry({ list, entry, number, onEntry, onRemove }: EntryProps): ReactElement {
  const form = useSchemaForm()
  const Control = list.control
  const at = `${list.field.path}.${number}`
  const fields = entryFields(list.field, number)
  const keyOf = (path: string) => path.slice(at.length + 1)
  const set = (path: string, value: Json | undefined) => {
    const { [keyOf(path)]: _, ...others } = entry
    onEntry(value === undefined || value === '' ? others : { ...entry, [keyOf(path)]: value })
  }
  const state: SchemaFormState = {
    ...form,
    baseOf: () => undefined,
    secrets: Object.fromEntries(
      fields.map((field) => [
        field.path,
        typeof entry[keyOf(field.path)] === 'string' ? String(entry[keyOf(field.path)]) : '',
      ]),
    ),
    onChange: set,
    onSecret: set,
  }
  const name = typeof entry.name === 'string' && entry.name ? entry.name : `Entry ${number + 1}`
  return (
    <fieldset className="entry">
      <legend>{name}</legend>
      <SchemaFormContext value={state}>
        <div className="fields">
          {fields.map((field) => {
            const id = idOf(list, field.path)
            const errors = errorsAt(form.errors, field.path)
            const shape = field.schema.type === 'boolean' ? ' bool' : field.schema.type === 'object' ? ' wide' : ''
            return (
              <div key={field.path} className={`field${errors.length ? ' err' : ''}${shape}`}>
                <label htmlFor={id}>
                  {field.title}
                  {field.required && (
                    <span className="faint" aria-hidden="true">
                      {' '}
                      *
                    </span>
                  )}
                </label>
                <Control
                  id={id}
                  field={field}
                  value={entry[keyOf(field.path)]}
                  locked={list.locked}
                  described={`${id}-help`}
                  invalid={errors.length > 0}
                />
                <span className="help" id={`${id}-help`}>
                  {errors.length > 0 ? errors.join(' ') : field.description}
                </span>
              </div>
            )
          })}
        </div>
      </SchemaFormContext>
      {!list.locked && (
        <Button small onClick={onRemove} aria-label={`Remove ${name}`}>
          Remove
        </Button>
      )}
    </fieldset>
  )
}

export function RowsControl(props: RowsProps): ReactElement {
  const { onChange, baseOf } = useSchemaForm()
  const { path, title } = props.field
  const example = exampleOf(props.field)
  const entries = Array.isArray(props.value) ? props.value.map((entry) => (isTree(entry) ? entry : {})) : []
  const set = (next: Values[]) =>
    onChange(path, next.length === 0 && sameJson(baseOf(path), undefined) ? undefined : next)
  return (
    <div className="entries" id={props.id} role="group" aria-label={title} aria-describedby={props.described}>
      {entries.length === 0 && <p className="dim small">None yet.</p>}
      {entries.map((entry, number) => (
        <Entry
          key={number}
          list={props}
          entry={entry}
          number={number}
          onEntry={(changed) => set(entries.map((each, i) => (i === number ? changed : each)))}
          onRemove={() => {
            set(entries.filter((_, i) => i !== number))
            focus(`${props.id}-add`)
          }}
        />
      ))}
      {!props.locked && (
        <div className="row">
          <Button
            small
            id={`${props.id}-add`}
            onClick={() => {
              set([...entries, {}])
              focus(idOf(props, entryFields(props.field, entries.length)[0]?.path ?? ''))
            }}
            aria-label={`Add to ${title}`}
          >
            Add
          </Button>
          {entries.length === 0 && example && (
            <button type="button" className="link-btn small" onClick={() => onChange(path, example)}>
              Use an example
            </button>
          )}
        </div>
      )}
    </div>
  )
}
