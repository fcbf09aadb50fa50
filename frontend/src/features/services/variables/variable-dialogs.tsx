/** Sets one variable, sets those of a .env file, or removes one. Each is one change, without a review. */
import { type ReactElement, type ReactNode, useId, useState } from 'react'
import type { Values } from '../../../api/types'
import { ChangeProblem } from '../../../components/changed-meanwhile'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { parseDotenv } from '../../../lib/form/dotenv'
import { useChangeService } from '../api/change-service'
import { useService } from '../use-service'
import { isName, referencesIn, referenceTo, setPatch, type Variable } from './rules/variables'

interface Props {
  present: Variable[]
  onClose: () => void
}

const effects = {
  app: 'The app restarts with the change. Nothing is built.',
  job: 'The next run gets the change. By default, a job without a schedule runs again now.',
}

/** `patch` returns null after it has shown what is wrong with the input. */
function PatchDialog(props: {
  title: string
  verb: string
  patch: () => Values | null
  onClose: () => void
  children?: ReactNode
}): ReactElement {
  const { service } = useService()
  const change = useChangeService(service.id)
  const [opened] = useState(service.desired.generation)
  const send = (seen: number) => {
    const values = props.patch()
    if (values) change.mutate({ request: { values, merge: true }, seen }, { onSuccess: props.onClose })
  }
  return (
    <Dialog title={props.title} opened onClose={props.onClose} size="36rem">
      <form
        className="stack"
        noValidate
        onSubmit={(event) => {
          event.preventDefault()
          send(change.variables?.seen ?? opened)
        }}
      >
        {props.children}
        <p className="dim">{service.is_job ? effects.job : effects.app}</p>
        {change.error ? <ChangeProblem problem={change.error} onTop={send} /> : null}
        <FormFooter busy={change.isPending} onCancel={props.onClose}>
          {props.verb}
        </FormFooter>
      </form>
    </Dialog>
  )
}

/** A text area also for secrets, since a password field drops the line breaks of a key. */
function Text(props: {
  label: string
  help: string
  error: string | false
  value: string
  rows: number
  isHidden?: boolean
  onChange: (text: string) => void
}): ReactElement {
  const id = useId()
  return (
    <div className={props.error ? 'field err' : 'field'}>
      <label htmlFor={id}>{props.label}</label>
      <textarea
        id={id}
        className={`in mono area${props.isHidden ? ' concealed' : ''}`}
        rows={props.rows}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        aria-invalid={Boolean(props.error) || undefined}
        aria-describedby={`${id}-help`}
        value={props.value}
        onChange={(event) => props.onChange(event.target.value)}
      />
      <span className="help break" id={`${id}-help`} role={props.error ? 'alert' : undefined}>
        {props.error || props.help}
      </span>
    </div>
  )
}

function SecretChoice(props: { label: string; checked: boolean; onChange: (is: boolean) => void }): ReactElement {
  return (
    <label className="row nowrap-row">
      <input type="checkbox" checked={props.checked} onChange={(event) => props.onChange(event.target.checked)} />
      <span>
        {props.label} <span className="dim">Stored encrypted, never shown again, and masked in logs.</span>
      </span>
    </label>
  )
}

/** Adds a variable unless one is given. `provided` are the names that a value can refer to. */
export function SetDialog({
  variable,
  provided,
  present,
  onClose,
}: Props & { variable?: Variable; provided: string[] }): ReactElement {
  const [typedName, setName] = useState(variable?.name ?? '')
  const [value, setValue] = useState(variable?.value ?? '')
  const [isSecret, setSecret] = useState(variable?.value === null)
  const [taken] = useState(() => (variable ? [] : present.map((one) => one.name)))
  const [isChecked, setChecked] = useState(false)
  const name = typedName.trim()
  const nameError = isName(name)
    ? taken.includes(name) && `${name} is set already. Edit it in the table.`
    : 'A name has letters, digits and underscores, and does not start with a digit.'
  const reference = referencesIn(value).find((each) => provided.includes(each))
  const valueError = isSecret && value === '' && 'Enter the value of the secret.'
  const help = isSecret
    ? reference && `A secret is passed exactly as typed: ${referenceTo(reference)} is not replaced.`
    : `Everybody who sees the service can read it. ${referenceTo('NAME')} stands for a provided variable.`
  const patch = () => {
    setChecked(true)
    // A key has line breaks of its own; the one after a copied token is an accident.
    const text = isSecret ? value.replace(/^([^\n]+)\n$/, '$1') : value
    return nameError || valueError ? null : setPatch(present, [[name, text, isSecret]])
  }
  return (
    <PatchDialog title={variable ? `Edit ${name}` : 'Add a variable'} verb="Save" patch={patch} onClose={onClose}>
      {!variable && (
        <Field
          label="Name"
          autoComplete="off"
          spellCheck={false}
          errors={isChecked && nameError ? [nameError] : []}
          value={typedName}
          onChange={(event) => setName(event.target.value)}
        />
      )}
      <Text
        label={variable?.value === null ? 'New value' : 'Value'}
        help={help ?? ''}
        error={isChecked && valueError}
        rows={3}
        isHidden={isSecret}
        value={value}
        onChange={setValue}
      />
      <SecretChoice label="Secret." checked={isSecret} onChange={setSecret} />
    </PatchDialog>
  )
}

export function PasteDialog({ present, onClose }: Props): ReactElement {
  const [text, setText] = useState('')
  const [areSecret, setSecret] = useState(true)
  const [error, setError] = useState('')
  const isSecret = (name: string) => areSecret || present.some((one) => one.name === name && one.value === null)
  const patch = () => {
    const parsed = parseDotenv(text)
    const entries = typeof parsed === 'number' ? [] : parsed.filter(([, value]) => value !== '')
    if (typeof parsed === 'number') setError(`Line ${parsed} is not NAME=value.`)
    else setError(entries.length === 0 ? 'Enter at least one line NAME=value.' : '')
    if (entries.length === 0) return null
    return setPatch(
      present,
      entries.map(([name, value]) => [name, value, isSecret(name)]),
    )
  }
  return (
    <PatchDialog title="Paste a .env file" verb="Save" patch={patch} onClose={onClose}>
      <Text
        label="Variables"
        help="Lines of NAME=value. Those with an empty value are skipped, and a secret stays a secret."
        error={error}
        rows={10}
        value={text}
        onChange={setText}
      />
      <SecretChoice label="All are secrets." checked={areSecret} onChange={setSecret} />
    </PatchDialog>
  )
}

export function RemoveDialog({ variable, onClose }: { variable: Variable; onClose: () => void }): ReactElement {
  const patch = () => ({ [variable.place]: { [variable.name]: null } })
  return <PatchDialog title={`Remove ${variable.name}`} verb="Remove" patch={patch} onClose={onClose} />
}
