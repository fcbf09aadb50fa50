/** Local access to a service: the port-forward command, and the command that starts a client. */

import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { CodeBlock } from '../../../components/code-block'
import { forwardingQuery } from '../api/get-forwarding'
import { serviceTexts } from '../rules/texts'

export function LocalAccess({ service }: { service: Service }): ReactElement {
  const { data } = useQuery(forwardingQuery(service.id))
  const client = data?.clients[0]?.name
  const ports = data?.ports.filter((port) => port.endpoint === data.ports[0]?.endpoint) ?? []
  return (
    <section className="card" aria-labelledby="own-machine">
      <header>
        <h2 id="own-machine">{serviceTexts.localAccess}</h2>
        <span className="faint small">no kubeconfig needed</span>
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-3)' }}>
        <CodeBlock text={`anywhere connect ${service.name} --forward`} label="the command that forwards a port" />
        <p className="dim">
          {ports.length > 0 ? (
            <>
              It forwards the service to{' '}
              <code className="break">{ports.map((port) => `127.0.0.1:${port.port}`).join(', ')}</code> while it runs.
            </>
          ) : (
            serviceTexts.forwardsPort
          )}
        </p>
        {client && (
          <>
            <CodeBlock
              text={`anywhere connect ${service.name} --exec ${client}`}
              label={`the command that starts ${client}`}
            />
            <p className="dim">It starts your local {client} with the service’s credentials.</p>
          </>
        )}
        <p className="faint small">
          <a href="/docs/command-line" target="_blank" rel="noopener">
            Install the command
          </a>{' '}
          and sign in once:
        </p>
        <CodeBlock text={`anywhere login --server ${window.location.origin}`} label="the sign-in command" />
      </div>
    </section>
  )
}
