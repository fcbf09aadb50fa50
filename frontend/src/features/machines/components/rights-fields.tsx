/** The scopes and the limit of a token or a CI job, as form fields. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { ScopedToken } from '../../../api/types'
import { Field } from '../../../components/field'
import { useOrg } from '../../../lib/session'
import { clustersQuery } from '../../../lib/subjects'

export function readRights(data: FormData) {
  return {
    scopes: data.getAll('scopes') as ScopedToken['scopes'],
    cluster: String(data.get('cluster')) || undefined,
    namespace: String(data.get('namespace')).trim() || undefined,
  }
}

export function RightsFields({ errors }: { errors?: Record<string, string[]> }): ReactElement {
  const clusters = useQuery(clustersQuery(useOrg()))
  return (
    <>
      <div className="field">
        <label htmlFor="rights-scope">Scope</label>
        <select className="in" id="rights-scope" name="scopes" aria-describedby="rights-scope-help">
          <option value="read">read: see services, logs and metrics</option>
          <option value="operate">operate: also scale, restart and back up</option>
          <option value="deploy">deploy: also install, change and uninstall</option>
        </select>
        <span className="help" id="rights-scope-help">
          Code that a token deploys can read the credentials it is bound to.
        </span>
      </div>
      <label className="row">
        <input type="checkbox" name="scopes" value="credentials" /> Credentials, consoles and port forwarding
      </label>
      <div className="field">
        <label htmlFor="rights-cluster">Cluster</label>
        <select className="in" id="rights-cluster" name="cluster">
          <option value="">All clusters</option>
          {clusters.data?.results.map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </select>
        {clusters.isError && <span className="help">The clusters could not be loaded. Reload to choose one.</span>}
      </div>
      <Field
        label="Namespace"
        name="namespace"
        maxLength={63}
        help="Empty for all namespaces."
        errors={errors?.namespace}
      />
    </>
  )
}
