/** Connect: credentials hidden until revealed, addresses, snippets to copy, bindings and port forwarding. */

import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Connection, Service } from '../../api/types'
import { CodeBlock } from '../../components/code-block'
import { NeedsRealCluster } from '../../components/needs-real-cluster'
import { Empty, QueryView, SkeletonCard } from '../../components/states'
import { useMayChange } from '../../lib/session'
import { connectionQuery } from './api/get-connection'
import { AddressesCard } from './components/addresses'
import { BoundServices } from './components/bound-services'
import { Credentials } from './components/credentials'
import { LocalAccess } from './components/local-access'
import { readsPasswordFile, snippets, worksInside } from './rules/connect'
import { serviceTexts } from './rules/texts'
import { ClearTextNote } from './settings/public-card'
import { useService } from './use-service'

/** Bindings: the services that this one is bound to, and those bound to it. */
function Bindings({ service, org }: { service: Service; org: string }): ReactElement | null {
  const sides = [
    { title: 'Uses', list: service.bound_to ?? [] },
    { title: serviceTexts.usedBy, list: service.bound_by ?? [] },
  ].filter((side) => side.list.length > 0)
  if (sides.length === 0) return null
  return (
    <section className="card">
      <header>
        <h2>Bound services</h2>
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-3)' }}>
        {sides.map((side) => (
          <div key={side.title}>
            <h3 className="small faint">{side.title}</h3>
            <BoundServices list={side.list} org={org} />
          </div>
        ))}
      </div>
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

function Ready({ connection }: { connection: Connection }): ReactElement {
  const { service, org } = useService()
  const mayChange = useMayChange()
  const inside = connection.endpoints.some((endpoint) => endpoint.scope === 'inside')
  const outside = connection.endpoints.some((endpoint) => endpoint.scope === 'outside')
  return (
    <div className="split">
      <div className="stack" style={{ '--gap': 'var(--aw-5)' }}>
        {service.cluster.is_practice && (
          <NeedsRealCluster className="note">
            <b>This is a practice cluster.</b> No server listens at these addresses, so clients cannot connect.
          </NeedsRealCluster>
        )}
        {outside && <ClearTextNote />}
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
        <AddressesCard connection={connection} />
        <Snippets connection={connection} />
        <Bindings service={service} org={org} />
        {inside && mayChange && <LocalAccess service={service} />}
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
                  : 'Its address was detected, but no login. If it needs one, set it under Settings, Advanced.'}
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
      </aside>
    </div>
  )
}

export function ConnectPage(): ReactElement {
  const { service, org } = useService()
  const query = useQuery(connectionQuery(service.id))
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
        <>
          <section className="card">
            {service.health.verdict === 'healthy' ? (
              <Empty title="Nothing to connect to">{serviceTexts.noAddress}</Empty>
            ) : (
              <Empty title="Nothing to connect to yet">
                Addresses and credentials appear here when the service is up.
              </Empty>
            )}
          </section>
          <Bindings service={service} org={org} />
        </>
      }
    >
      {(connection) => <Ready connection={connection} />}
    </QueryView>
  )
}
