/** Where the service goes: an environment of a project, or a cluster. */
import type { ReactElement } from 'react'
import type { Place } from '../rules/place'
import type { InstallFormState } from '../use-install-form'
import { ClusterChoice } from './cluster-choice'

export function WhereBlock(props: {
  org: string
  state: InstallFormState
  /** The environments to choose from; null if the link that led here has decided. */
  places: Place[] | null
}): ReactElement {
  const { org, state, places } = props
  const { place } = state
  return (
    <fieldset className="block">
      <legend>Where</legend>
      {places === null && (
        <p className="lead break">
          In <b>{place?.label}</b>. <span className="small">Namespace: {place?.namespace}</span>
        </p>
      )}
      {places !== null && places.length > 0 && (
        <div className="field lead">
          <label htmlFor="environment">Environment</label>
          <select
            className="in"
            id="environment"
            value={place?.id ?? ''}
            onChange={(event) => state.setEnvironment(event.target.value || null)}
          >
            <option value="">None: choose a cluster</option>
            {places.map(({ id, label }) => (
              <option key={id} value={id}>
                {label}
              </option>
            ))}
          </select>
        </div>
      )}
      <ClusterChoice
        org={org}
        clusters={state.clusters?.filter(({ cluster }) => !place || cluster.id === place.cluster.id)}
        chosen={state.checked?.cluster.id ?? null}
        kept={state.nameCheck?.kept?.cluster ?? null}
        isFixed={place !== null}
        checking={state.checking}
        isWaiting={state.isWaiting}
        error={state.checkError}
        onCluster={state.setCluster}
        onCheck={state.checkAgain}
      />
    </fieldset>
  )
}
