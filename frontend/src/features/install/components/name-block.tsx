/** Name, version and namespace, validated as the user types. */
import { type ReactElement, useLayoutEffect, useRef } from 'react'
import type { ClusterOptions, NameCheck, Package } from '../../../api/types'
import { Icon } from '../../../components/icon'
import { installTexts } from '../rules/texts'

export interface NameBlockProps {
  item: Package
  name: string
  namespace: string
  version: string
  check: NameCheck | undefined
  checking: boolean
  hasCheckFailed: boolean
  /** The ID of the chosen cluster. */
  cluster: string | null
  options: ClusterOptions | null
  errors: Record<string, string[]>
  onName: (name: string) => void
  onNamespace: (namespace: string) => void
  onVersion: (version: string) => void
}

function nameHelp({ name, check, checking, hasCheckFailed }: NameBlockProps): { text: string; good: boolean } {
  if (name === '') return { text: 'Enter a name.', good: false }
  if (hasCheckFailed && !checking) return { text: installTexts.nameNotChecked, good: true }
  if (!check || checking) return { text: 'Checking…', good: true }
  if (!check.name.available) return { text: check.name.reason ?? 'This name is taken.', good: false }
  return { text: installTexts.nameAvailable, good: true }
}

export function NameBlock(props: NameBlockProps): ReactElement {
  const { item, name, namespace, version, check, options, errors } = props
  const help = nameHelp(props)
  const field = useRef<HTMLInputElement>(null)
  const typed = useRef('')
  // Select a name that is suggested just before the user types, so that typing replaces it.
  useLayoutEffect(() => {
    if (name !== typed.current && document.activeElement === field.current) field.current?.select()
  }, [name])
  const type = (text: string) => {
    typed.current = text
    props.onName(text)
  }
  const nameError = errors.name?.join(' ') ?? (help.good ? null : help.text)
  const spaceError = errors.namespace?.join(' ') ?? check?.namespace.reason ?? null
  const spaceHelp = check?.namespace.exists
    ? 'This namespace exists and will be used.'
    : item.kind === 'stack'
      ? 'It will be created for these services.'
      : 'It will be created for this service.'
  return (
    <fieldset className="block">
      <legend>Name</legend>
      <p className="lead">
        {item.kind === 'stack' ? 'It prefixes the stack’s service names.' : 'It is part of the service’s address.'} It
        cannot be changed later.
      </p>
      {check?.kept?.cluster === props.cluster && check.kept.namespace === namespace && (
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
        <div className={`field${spaceError ? ' err' : ''}`}>
          <label htmlFor="service-namespace">Namespace</label>
          <input
            className="in"
            id="service-namespace"
            list="namespaces"
            value={namespace}
            autoComplete="off"
            spellCheck={false}
            maxLength={63}
            aria-describedby="service-namespace-help"
            aria-invalid={Boolean(spaceError) || undefined}
            onChange={(event) => props.onNamespace(event.target.value.toLowerCase())}
          />
          <datalist id="namespaces">
            {(options?.namespaces ?? []).map((each) => (
              <option key={each.name} value={each.name} />
            ))}
          </datalist>
          <span className="help" id="service-namespace-help">
            {spaceError ?? spaceHelp}
          </span>
        </div>
        <div className="field">
          <label htmlFor="package-version">{item.kind === 'stack' ? 'Stack version' : 'Package version'}</label>
          <select
            className="in"
            id="package-version"
            value={version}
            onChange={(event) => props.onVersion(event.target.value)}
          >
            {item.versions.map((each) => (
              <option key={each.version} value={each.version}>
                {each.version}
                {item.kind === 'stack' ? '' : ` · ${item.title} ${each.app_version}`}
              </option>
            ))}
          </select>
        </div>
      </div>
    </fieldset>
  )
}
