/** The namespace and the package's version, which few people change. */
import type { ReactElement } from 'react'
import type { Package } from '../../../api/types'
import type { InstallFormState } from '../use-install-form'

export const namespaceError = (state: InstallFormState): string | null =>
  state.ownErrors.namespace?.join(' ') ?? state.nameCheck?.namespace.reason ?? null

export function ReleaseFields(props: { item: Package; version: string; state: InstallFormState }): ReactElement {
  const { item, version, state } = props
  const { namespace, options } = state
  const spaceError = namespaceError(state)
  const spaceHelp = state.nameCheck?.namespace.exists
    ? 'This namespace exists and will be used.'
    : `It will be created for ${item.kind === 'stack' ? 'these services' : 'this service'}.`
  return (
    <div className="fields">
      {!state.place && (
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
            onChange={(event) => state.setNamespace(event.target.value.toLowerCase())}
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
      )}
      <div className="field">
        <label htmlFor="package-version">{item.kind === 'stack' ? 'Stack version' : 'Package version'}</label>
        <select
          className="in"
          id="package-version"
          value={version}
          onChange={(event) => state.setVersion(event.target.value)}
        >
          {item.versions.map((each) => (
            <option key={each.version} value={each.version}>
              {each.version}
              {!each.app_version || item.kind === 'stack' ? '' : ` · ${item.title} ${each.app_version}`}
            </option>
          ))}
        </select>
      </div>
    </div>
  )
}
