/** The DNS records that point a domain to its service. */
import type { ReactElement } from 'react'
import type { ServiceDomain } from '../../../api/types'
import { CopyButton } from '../../../components/copy-button'

export function DnsRecords({ domain }: { domain: ServiceDomain }): ReactElement {
  if (domain.records.length === 0)
    return <p className="dim">The DNS record to create is shown here once the cluster has assigned the address.</p>
  return (
    <div className="stack" style={{ '--gap': 'var(--aw-2)' }}>
      <p className="dim">Create this DNS record where you manage the domain, unless it already exists:</p>
      {domain.records.map((record) => (
        <div className="row apart" key={record.value}>
          <code className="break">
            {record.name} {record.type} {record.value}
          </code>
          <CopyButton icon text={record.value} label={`Copy ${record.value}`} />
        </div>
      ))}
    </div>
  )
}
