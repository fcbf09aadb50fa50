/** The addresses of a service, each with a button that copies it. */
import type { ReactElement } from 'react'
import type { Connection } from '../../../api/types'
import { Button } from '../../../components/button'
import { CopyButton } from '../../../components/copy-button'
import { Icon } from '../../../components/icon'
import { SimulatedUrl } from '../../../components/needs-real-cluster'
import { useMayChange } from '../../../lib/session'
import { type EndpointLine, endpointLines } from '../rules/connect'
import { serviceTexts } from '../rules/texts'
import { useDialog } from '../use-dialog'
import { useService } from '../use-service'
import { DnsRecords } from './dns-records'

/** A link if the address is a web page. */
export function AddressRow({ line }: { line: EndpointLine }): ReactElement {
  const { service } = useService()
  return (
    <div className="end-pt">
      <span className="faint">{line.title}</span>
      {line.url && service.cluster.is_practice ? (
        <SimulatedUrl url={line.url} />
      ) : line.url ? (
        <a className="break" href={line.url} target="_blank" rel="noopener noreferrer">
          {line.url}
        </a>
      ) : (
        <code className="break">{line.address}</code>
      )}
      <CopyButton icon text={line.url || line.address} label={`Copy ${line.url || line.address}`} />
    </div>
  )
}

export function AddressesCard({ connection }: { connection: Connection }): ReactElement {
  const { service } = useService()
  const { open } = useDialog()
  const mayChange = useMayChange()
  return (
    <section className="card" aria-labelledby="addresses">
      <header>
        <h2 id="addresses">Addresses</h2>
        {connection.is_found && <span className="faint small">{serviceTexts.foundAutomatically}</span>}
        {connection.domain && mayChange && (
          <Button small className="end" onClick={() => open({ do: 'share' })}>
            <Icon name="external" />
            Expose on a domain
          </Button>
        )}
      </header>
      <div>
        {endpointLines(connection.endpoints).map((line) => (
          <AddressRow key={line.key} line={line} />
        ))}
        {connection.endpoints.length === 0 && <p className="pad dim">{serviceTexts.noAddress}</p>}
      </div>
      {connection.domain?.host && !service.cluster.is_practice && (
        <div className="pad">
          <DnsRecords domain={connection.domain} />
        </div>
      )}
    </section>
  )
}
