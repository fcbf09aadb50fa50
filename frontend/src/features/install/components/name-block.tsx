/** The name, validated as the user types. */
import { type ReactElement, useLayoutEffect, useRef, useState } from 'react'
import type { Package } from '../../../api/types'
import { Icon } from '../../../components/icon'
import { installTexts } from '../rules/texts'
import type { InstallFormState } from '../use-install-form'

function nameHelp(state: InstallFormState, isTouched: boolean): { text: string; good: boolean } {
  const { name, nameCheck: check, nameChecking: checking, hasNameCheckFailed: hasCheckFailed } = state
  if (state.isSuggestingName) return { text: installTexts.suggestingName, good: true }
  if (name === '') return { text: 'Enter a name.', good: !isTouched }
  if (hasCheckFailed && !checking) return { text: installTexts.nameNotChecked, good: true }
  if (!check || checking) return { text: 'Checking…', good: true }
  if (!check.name.available) return { text: check.name.reason ?? 'This name is taken.', good: false }
  return { text: installTexts.nameAvailable, good: true }
}

export function NameBlock({ item, state }: { item: Package; state: InstallFormState }): ReactElement {
  const { name, namespace, nameCheck: check, ownErrors: errors } = state
  const [isTouched, setTouched] = useState(false)
  const help = nameHelp(state, isTouched)
  const field = useRef<HTMLInputElement>(null)
  const typed = useRef('')
  // Select a name that is suggested just before the user types, so that typing replaces it.
  useLayoutEffect(() => {
    if (name !== typed.current && document.activeElement === field.current) field.current?.select()
  }, [name])
  const type = (text: string) => {
    typed.current = text
    setTouched(true)
    state.setName(text)
  }
  const nameError = errors.name?.join(' ') ?? (help.good ? null : help.text)
  return (
    <fieldset className="block">
      <legend>Name</legend>
      <p className="lead">
        {item.kind === 'stack' ? 'It prefixes the stack’s service names.' : 'It is part of the service’s address.'} It
        cannot be changed later.
      </p>
      {check?.kept && check.kept.cluster === state.checked?.cluster.id && check.kept.namespace === namespace && (
        <p className="note small v-degraded" role="status">
          {installTexts.dataLeft}
        </p>
      )}
      <div className="fields">
        <div className={`field${nameError ? ' err' : ''}`}>
          <label htmlFor="service-name">{item.kind === 'stack' ? 'Stack name' : 'Service name'}</label>
          <input
            ref={field}
            className="in"
            id="service-name"
            value={name}
            autoComplete="off"
            spellCheck={false}
            maxLength={53}
            aria-describedby="service-name-help"
            aria-invalid={Boolean(nameError) || undefined}
            onChange={(event) => type(event.target.value.toLowerCase())}
          />
          <span className="help" id="service-name-help">
            {nameError ?? (
              <>
                {help.text === installTexts.nameAvailable && <Icon name="check" />} {help.text}
              </>
            )}
          </span>
        </div>
      </div>
    </fieldset>
  )
}
