/** How a cluster's agent reaches the portal; collapsed, since most clusters need none of it. */
import type { ReactElement } from 'react'
import { Icon } from '../../../components/icon'

export interface AgentFieldsValue {
  always: boolean
  proxy: string
  ca: string
}
export const noAgentOptions: AgentFieldsValue = { always: false, proxy: '', ca: '' }

/** The request fields for these settings; empty if none are set. */
export function agentBody({ always, proxy, ca }: AgentFieldsValue) {
  const options = { ...(proxy.trim() && { proxy: proxy.trim() }), ...(ca.trim() && { ca }) }
  return { ...(always && { agent: true }), ...(Object.keys(options).length > 0 && { agent_options: options }) }
}

export function AgentFields({
  value,
  error,
  onChange,
}: {
  value: AgentFieldsValue
  error?: string
  onChange: (value: AgentFieldsValue) => void
}): ReactElement {
  return (
    <details className="more">
      <summary>
        <Icon name="right" className="chev" />
        Agent<span className="end">{value.always ? 'always' : 'if Anywhere cannot reach the cluster'}</span>
      </summary>
      <div className="stack">
        <label className="opt">
          <input
            type="checkbox"
            checked={value.always}
            onChange={(event) => onChange({ ...value, always: event.target.checked })}
          />
          <span>
            <b>Always use an agent</b>
            <p>A small pod there connects to Anywhere, so the cluster needs no inbound access.</p>
          </span>
        </label>
        <div className={`field${error ? ' err' : ''}`}>
          <label htmlFor="agent-proxy">Outbound HTTP proxy (optional)</label>
          <input
            id="agent-proxy"
            className="in mono"
            autoComplete="off"
            placeholder="http://proxy.example:3128"
            value={value.proxy}
            aria-invalid={Boolean(error)}
            aria-describedby="agent-proxy-help"
            onChange={(event) => onChange({ ...value, proxy: event.target.value })}
          />
          <span className="help" id="agent-proxy-help">
            {error ?? 'It may include a user name and password.'}
          </span>
        </div>
        <div className="field">
          <label htmlFor="agent-ca">CA of Anywhere's certificate (optional)</label>
          <textarea
            id="agent-ca"
            className="in mono"
            rows={3}
            spellCheck={false}
            placeholder="-----BEGIN CERTIFICATE-----"
            value={value.ca}
            onChange={(event) => onChange({ ...value, ca: event.target.value })}
          />
        </div>
      </div>
    </details>
  )
}
