/** The variables that a copy gets in place of its source's, and the credentials that it would keep. */
import { type ReactElement, useId, useState } from 'react'
import { Button } from '../../../components/button'
import type { CopyPlan } from '../api/plans'
import { type OwnVariable, withAdded } from '../rules/own-variables'

function VariableRow({
  variable,
  onChange,
}: {
  variable: OwnVariable
  /** Without a variable it is removed. */
  onChange: (variable?: OwnVariable) => void
}): ReactElement {
  const id = useId()
  const [wasStored] = useState(variable.value === null)
  const { name, value, isSecret } = variable
  return (
    <div className="own-variable">
      <label className="mono break" htmlFor={id}>
        {name}
      </label>
      <input
        id={id}
        className="in mono"
        type={isSecret ? 'password' : 'text'}
        autoComplete={isSecret ? 'new-password' : 'off'}
        spellCheck={false}
        placeholder={wasStored ? 'Unchanged' : 'Empty'}
        value={value ?? ''}
        onChange={({ target }) => onChange({ ...variable, value: wasStored ? target.value || null : target.value })}
        onPaste={(event) => {
          const text = event.clipboardData.getData('text')
          if (!text.trim().includes('\n')) return
          event.preventDefault() // an input would drop the line breaks
          onChange({ ...variable, value: text })
        }}
      />
      <label className="row nowrap-row">
        <input
          type="checkbox"
          aria-label={`${name} is secret`}
          checked={isSecret}
          disabled={value === null}
          onChange={({ target }) => onChange({ ...variable, isSecret: target.checked })}
        />
        Secret
      </label>
      <Button small aria-label={`Remove ${name}`} onClick={() => onChange()}>
        Remove
      </Button>
    </div>
  )
}

export function OwnVariables({
  variables,
  plan,
  onChange,
}: {
  variables: OwnVariable[]
  plan: CopyPlan
  onChange: (variables: OwnVariable[]) => void
}): ReactElement {
  const id = useId()
  const [typed, setTyped] = useState('')
  const [badLine, setBadLine] = useState(0)
  const add = (text: string) => {
    const added = withAdded(variables, text)
    setBadLine(typeof added === 'number' ? added : 0)
    if (typeof added === 'number') return
    onChange(added)
    setTyped('')
  }
  const credentials = new Set(plan.last?.services.flatMap((service) => service.credentials))
  const isReplaceable = (name: string) => !name.startsWith('/') && variables.every((own) => own.name !== name)
  return (
    <fieldset className={badLine ? 'field err' : 'field'}>
      <legend className="lab">Variable overrides</legend>
      {variables.map((variable) => (
        <VariableRow
          key={variable.name}
          variable={variable}
          onChange={(next) => onChange(variables.flatMap((other) => (other === variable ? (next ?? []) : other)))}
        />
      ))}
      <span className="with-unit">
        <input
          className="in mono"
          aria-label="New variable"
          aria-describedby={id}
          aria-invalid={badLine > 0 || undefined}
          autoComplete="off"
          spellCheck={false}
          placeholder="NAME, or paste a .env file"
          ref={(input) => input?.setCustomValidity(typed.trim() ? 'Add what you have typed, or clear it.' : '')}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
          onPaste={(event) => {
            const text = event.clipboardData.getData('text')
            if (!text.trim().includes('\n')) return
            event.preventDefault()
            add(text)
          }}
          onKeyDown={(event) => {
            if (event.key !== 'Enter') return
            event.preventDefault()
            add(typed)
          }}
        />
        <Button small aria-label="Add the variable" onClick={() => add(typed)}>
          Add
        </Button>
      </span>
      <span className="help" id={id}>
        {badLine
          ? `Line ${badLine} is not NAME=value. A name has letters, digits and underscores.`
          : 'Each goes to the apps that have it, or else to all. SERVICE/NAME goes to one app.'}
      </span>
      <span className="row">
        {[...credentials].filter(isReplaceable).map((name) => (
          <Button key={name} small className="replace-credential" onClick={() => add(name)}>
            Replace {name}
          </Button>
        ))}
      </span>
    </fieldset>
  )
}
