/** Connect: local access, addresses, credentials hidden until revealed, and snippets to copy. */

import { useQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { Connection, Service } from '../../api/types'
import { CodeBlock } from '../../components/code-block'
import { CopyButton } from '../../components/copy-button'
import { Empty, QueryView, SkeletonCard } from '../../components/states'
import { useMayChange } from '../../lib/session'
import { serviceQuery } from '../../lib/subjects'
import { connectionQuery } from './api/get-connection'
import { Credentials } from './components/credentials'
import { DnsRecords } from './components/dns-records'
import { EndpointAddress } from './components/endpoint-address'
import { LocalAccess } from './components/local-access'
import { endpointLines, readsPasswordFile, snippets, worksInside } from './rules/connect'
import { serviceTexts } from './rules/texts'

function Addresses({ connection, service }: { connection: Connection; service: Service }): ReactElement {
  return (
    <section className="card" aria-labelledby="addresses">
      <header>
        <h2 id="addresses">Addresses</h2>
        {connection.is_found && <span className="faint small">{serviceTexts.foundAutomatically}</span>}
      </header>
      <div>
        {endpointLines(connection.endpoints, service.cluster.name).map((line) => (
          <div className="end-pt" key={line.key}>
            <span className="faint">{line.title}</span>
            <EndpointAddress line={line} className="break" />
            <CopyButton icon text={line.url || line.address} label={`Copy ${line.url || line.address}`} />
          </div>
        ))}
      </div>
      {connection.domain?.host && (
        <div className="pad">
          <DnsRecords domain={connection.domain} />
        </div>
      )}
    </section>
  )
}

function Snippets({ connection }: { connection: Connection }): ReactElement | null {
  const all = snippets(connection)
  const [chosen, setChosen] = useState<string | null>(null)
  const current = all.find((snippet) => snippet.id === chosen) ?? all[0]
  if (!current) return null
  return (
    <section className="card" aria-labelledby="use">
      <header>
        <h2 id="use">Use it</h2>
        {worksInside(current, connection.endpoints) && <span className="faint small">{serviceTexts.worksInside}</span>}
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-3)' }}>
        <div className="chips line" role="group" aria-label="Client">
          {all.map((snippet) => (
            <button
              key={snippet.id}
              type="button"
              className="chip"
              aria-pressed={snippet.id === current.id}
              onClick={() => setChosen(snippet.id)}
            >
              {snippet.title}
            </button>
          ))}
        </div>
        <CodeBlock text={current.text} label={`${current.title} example`} />
        {readsPasswordFile(current) && (
          <p className="dim">
            It reads the password from the file <code>./password</code>: save the password from the credentials there
            first.
          </p>
        )}
      </div>
    </section>
  )
}

function Ready({ connection, service }: { connection: Connection; service: Service }): ReactElement {
  const mayChange = useMayChange()
  const inside = connection.endpoints.some((endpoint) => endpoint.scope === 'inside')
  const outside = connection.endpoints.some((endpoint) => endpoint.scope === 'outside')
  return (
    <div className="split">
      <div className="stack" style={{ '--gap': 'var(--aw-5)' }}>
        {inside && mayChange && <LocalAccess service={service} />}
        <Addresses connection={connection} service={service} />
        {connection.credential_keys.length > 0 &&
          (mayChange ? (
            <Credentials service={service.id} keys={connection.credential_keys} open={connection.public} />
          ) : (
            <section className="card">
              <header>
                <h2>Credentials</h2>
              </header>
              <p className="pad dim">{serviceTexts.whoSeesCredentials}</p>
            </section>
          ))}
        <Snippets connection={connection} />
      </div>
      <aside className="stack" aria-label="Help">
        {connection.is_found && (
          <section className="note">
            <div>
              <p>
                <b>Found automatically</b>
              </p>
              <p className="dim">
                This chart does not say how to connect.{' '}
                {connection.credential_keys.length > 0
                  ? 'The address and login were detected from its installed objects: check them before you use them.'
                  : 'Its address was detected, but no login. If it needs one, set it in its values.'}
              </p>
            </div>
          </section>
        )}
        {inside && !outside && (
          <section className="card">
            <header>
              <h2>With kubectl</h2>
            </header>
            <div className="pad stack" style={{ '--gap': 'var(--aw-3)' }}>
              <p className="dim">
                The address works inside {service.cluster.name}. With its kubeconfig, kubectl can also forward a port.
              </p>
              {connection.port_forward && <CodeBlock text={connection.port_forward} label="the port-forward command" />}
            </div>
          </section>
        )}
        {service.cluster.is_practice && (
          <section className="note">
            <div>
              <p>
                <b>This is a practice cluster</b>
              </p>
              <p className="dim">Nothing listens at these addresses; they show what a real cluster would return.</p>
            </div>
          </section>
        )}
      </aside>
    </div>
  )
}

export function ConnectPage(): ReactElement | null {
  const { id } = useParams({ from: '/app/o/$org/services/$id' })
  const { data: service } = useQuery(serviceQuery(id))
  const query = useQuery(connectionQuery(id))
  if (!service) return null
  return (
    <QueryView
      query={query}
      what="how to connect"
      skeleton={
        <>
          <SkeletonCard lines={3} />
          <SkeletonCard lines={6} />
        </>
      }
      isEmpty={(connection) => connection.endpoints.length === 0}
      empty={
        <section className="card">
          {service.health.verdict === 'healthy' ? (
            <Empty title="Nothing to connect to">{serviceTexts.noAddress}</Empty>
          ) : (
            <Empty title="Nothing to connect to yet">
              Addresses and credentials appear here when the service is up.
            </Empty>
          )}
        </section>
      }
    >
      {(connection) => <Ready connection={connection} service={service} />}
    </QueryView>
  )
}
