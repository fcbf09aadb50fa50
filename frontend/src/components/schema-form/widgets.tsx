/** The input widgets for each value type. */
import { type ChangeEvent, type ReactElement, useState } from 'react'
import type { Json } from '../../api/types'
import type { FormField } from '../../lib/form/fields'
import { amountInUnit, inputUnit, toQuantity } from '../../lib/form/quantity'
import { plainScalar } from '../../lib/form/scalar'
import { useSchemaForm } from './context'
import { aria, type ControlProps, shownText } from './control-props'

const text = shownText
const limit = (schema: FormField['schema'], key: string): number | undefined =>
  typeof schema[key] === 'number' ? (schema[key] as number) : undefined

export function TextControl(props: ControlProps): ReactElement {
  const { onChange } = useSchemaForm()
  const { schema, form } = props.field
  const examples = Array.isArray(schema.examples) ? schema.examples.map(String) : []
  const list = examples.length > 0 ? `${props.id}-examples` : undefined
  return (
    <>
      <input
        id={props.id}
        className="in"
        list={list}
        autoComplete="off"
        spellCheck={false}
        placeholder={form.generate ? 'Generated' : undefined}
        disabled={props.locked}
        value={text(props.value)}
        onChange={(event) => onChange(props.field.path, event.target.value)}
        {...aria(props)}
      />
      {list && (
        <datalist id={list}>
          {examples.map((example) => (
            <option key={example} value={example} />
          ))}
        </datalist>
      )}
    </>
  )
}

/** A value without a declared type: a number stays a number, and "500m" is a string. */
export function FreeControl(props: ControlProps): ReactElement {
  const { onChange } = useSchemaForm()
  const [draft, setDraft] = useState<string | null>(null)
  const set = (typed: string) => {
    setDraft(typed)
    const value = /^-?[0-9.]+$/.test(typed) ? plainScalar(typed) : typed
    onChange(props.field.path, typed === '' ? undefined : value)
  }
  return (
    <input
      id={props.id}
      className="in"
      autoComplete="off"
      spellCheck={false}
      disabled={props.locked}
      value={draft ?? text(props.value)}
      onChange={(event) => set(event.target.value)}
      onBlur={() => setDraft(null)}
      {...aria(props)}
    />
  )
}

export function TextareaControl(props: ControlProps): ReactElement {
  const { onChange } = useSchemaForm()
  return (
    <textarea
      id={props.id}
      className="in area"
      rows={4}
      disabled={props.locked}
      value={text(props.value)}
      onChange={(event) => onChange(props.field.path, event.target.value)}
      {...aria(props)}
    />
  )
}

/** Keeps input that is not a valid number yet; validation reports it. */
export function NumberControl(props: ControlProps): ReactElement {
  const { onChange } = useSchemaForm()
  const { schema, form, path } = props.field
  const [draft, setDraft] = useState<string | null>(null)
  const set = (event: ChangeEvent<HTMLInputElement>) => {
    const typed = event.target.value
    setDraft(typed)
    onChange(path, typed === '' ? undefined : Number.isNaN(Number(typed)) ? typed : Number(typed))
  }
  return (
    <span className="with-unit">
      <input
        id={props.id}
        className="in num"
        type="number"
        inputMode="decimal"
        min={limit(schema, 'minimum')}
        max={limit(schema, 'maximum')}
        step={form.step ?? (schema.type === 'integer' ? 1 : 'any')}
        disabled={props.locked}
        value={draft ?? text(props.value)}
        onChange={set}
        onBlur={() => setDraft(null)}
        {...aria(props)}
      />
      {form.unit && <span className="unit">{form.unit}</span>}
    </span>
  )
}

/** "5Gi" as a number with a unit; anything that is not a quantity in this unit can still be typed as text. */
export function QuantityControl(props: ControlProps): ReactElement {
  const { onChange, baseOf } = useSchemaForm()
  const { form, path } = props.field
  const [draft, setDraft] = useState<string | null>(null)
  const unit = inputUnit(baseOf(path), form.unit)
  const shown = amountInUnit(props.value, unit)
  const set = (event: ChangeEvent<HTMLInputElement>) => {
    const typed = event.target.value
    setDraft(typed)
    const number = Number(typed.replace(',', '.'))
    if (typed.trim() === '') onChange(path, '')
    else onChange(path, Number.isNaN(number) || number < 0 ? typed : toQuantity(number, unit))
  }
  return (
    <span className="with-unit">
      <input
        id={props.id}
        className="in num"
        inputMode="decimal"
        autoComplete="off"
        disabled={props.locked}
        value={draft ?? (shown === null ? text(props.value) : String(shown))}
        onChange={set}
        onBlur={() => setDraft(null)}
        {...aria(props)}
      />
      {unit && <span className="unit">{unit}</span>}
    </span>
  )
}

export function SliderControl(props: ControlProps): ReactElement {
  const { onChange } = useSchemaForm()
  const { schema, form, path } = props.field
  const now =
    typeof props.value === 'number'
      ? props.value
      : Number(amountInUnit(props.value, form.unit) ?? limit(schema, 'minimum') ?? 0)
  const isText = schema.type === 'string'
  return (
    <span className="slider">
      <input
        id={props.id}
        type="range"
        min={limit(schema, 'minimum') ?? 0}
        max={limit(schema, 'maximum') ?? 10}
        step={form.step ?? 1}
        disabled={props.locked}
        value={now}
        onChange={(event) =>
          onChange(path, isText ? toQuantity(Number(event.target.value), form.unit) : Number(event.target.value))
        }
        {...aria(props)}
      />
      <output className="num" htmlFor={props.id}>
        {now}
        {form.unit ? ` ${form.unit}` : ''}
      </output>
    </span>
  )
}

export function SwitchControl(props: ControlProps): ReactElement {
  const { onChange } = useSchemaForm()
  return (
    <span className="switch">
      <input
        id={props.id}
        type="checkbox"
        // biome-ignore lint/a11y/useAriaPropsForRole: a native checkbox exposes its checked state
        role="switch"
        disabled={props.locked}
        checked={props.value === true}
        onChange={(event) => onChange(props.field.path, event.target.checked)}
        {...aria(props)}
      />
    </span>
  )
}

export function SelectControl({
  choices,
  ...props
}: ControlProps & { choices: { value: Json; label: string; disabled?: boolean }[] }): ReactElement {
  const { onChange } = useSchemaForm()
  const known = choices.some((choice) => choice.value === (props.value ?? ''))
  return (
    <select
      id={props.id}
      className="in"
      disabled={props.locked}
      value={text(props.value)}
      onChange={(event) =>
        onChange(
          props.field.path,
          choices.find((choice) => String(choice.value) === event.target.value)?.value ?? event.target.value,
        )
      }
      {...aria(props)}
    >
      {!known && <option value={text(props.value)}>{text(props.value) || 'Choose'}</option>}
      {choices.map((choice) => (
        <option key={String(choice.value)} value={String(choice.value)} disabled={choice.disabled}>
          {choice.label}
        </option>
      ))}
    </select>
  )
}

/** Hidden until revealed; empty means generate one, or keep the existing one. */
export function SecretControl(props: ControlProps): ReactElement {
  const { secrets, onSecret, mode } = useSchemaForm()
  const [open, setOpen] = useState(false)
  const hint = mode === 'change' ? 'Unchanged' : props.field.form.generate ? 'Generated' : ''
  return (
    <span className="with-unit">
      <input
        id={props.id}
        className="in mono"
        type={open ? 'text' : 'password'}
        autoComplete="new-password"
        spellCheck={false}
        placeholder={hint}
        disabled={props.locked}
        value={secrets[props.field.path] ?? ''}
        onChange={(event) => onSecret(props.field.path, event.target.value)}
        {...aria(props)}
      />
      <button
        type="button"
        className="btn sm"
        disabled={!secrets[props.field.path]}
        aria-label={`${open ? 'Hide' : 'Show'} ${props.field.title}`}
        onClick={() => setOpen(!open)}
      >
        {open ? 'Hide' : 'Show'}
      </button>
    </span>
  )
}

/** A list of strings, one per line. */
export function ListControl(props: ControlProps): ReactElement {
  const { onChange } = useSchemaForm()
  const items = Array.isArray(props.value) ? props.value : []
  const [draft, setDraft] = useState<string | null>(null)
  const numbers = (props.field.schema.items as { type?: string } | undefined)?.type
  const set = (typed: string) => {
    setDraft(typed)
    const lines = typed
      .split('\n')
      .map((line) => line.trim())
      .filter(Boolean)
    onChange(
      props.field.path,
      lines.map((line) =>
        (numbers === 'integer' || numbers === 'number') && !Number.isNaN(Number(line)) ? Number(line) : line,
      ),
    )
  }
  return (
    <textarea
      id={props.id}
      className="in area"
      rows={Math.max(2, items.length + 1)}
      disabled={props.locked}
      value={draft ?? items.map(String).join('\n')}
      onChange={(event) => set(event.target.value)}
      onBlur={() => setDraft(null)}
      {...aria(props)}
    />
  )
}
