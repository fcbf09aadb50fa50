/** General settings of a service: what and where it is, its labels and the import. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { Button } from '../../../components/button'
import { Moment } from '../../../components/time'
import { useMayChange } from '../../../lib/session'
import { importQuery } from '../api/imports'
import { LabelTags } from '../components/label-tags'
import { serviceTexts } from '../rules/texts'
import { useDialog } from '../use-dialog'
import { useService } from '../use-service'

/** "Installed", or "Requested" while its install has not succeeded. */
function since(service: Service): string {
  const install = service.operation?.kind === 'install' || service.operation?.kind === 'install_stack'
  return install && service.operation?.state !== 'succeeded' ? serviceTexts.requested : serviceTexts.installed
}

export function GeneralPage(): ReactElement {
  const { service, org } = useService()
  const { open } = useDialog()
  const mayChange = useMayChange() && service.state === 'present'
  const mayImport = useQuery(importQuery(service.id)).data?.refusal === '' && mayChange
  return (
    <>
      <section className="card" aria-labelledby="general">
        <header>
          <h2 id="general">General</h2>
        </header>
        <dl className="pad kv">
          <dt>Package</dt>
          <dd>
            {service.package.title}, package {service.desired.version}
            {service.update && `. ${serviceTexts.updateAvailable(service.update.version)}`}
          </dd>
          <dt>Cluster</dt>
          <dd>{service.cluster.name}</dd>
          <dt>Namespace</dt>
          <dd>
            <code>{service.namespace}</code>
          </dd>
          <dt>{since(service)}</dt>
          <dd>
            <Moment at={service.created_at} />
            {service.created_by ? ` by ${service.created_by}` : ''}
          </dd>
        </dl>
      </section>
      <section className="card" aria-labelledby="labels">
        <header>
          <h2 id="labels">Labels</h2>
          {mayChange && (
            <Button small className="end" onClick={() => open({ do: 'label' })}>
              Edit labels
            </Button>
          )}
        </header>
        <div className="pad">
          <LabelTags labels={service.labels} org={org} />
          {Object.keys(service.labels).length === 0 && (
            <p className="dim">None. Labels filter the list of services, and route alerts to a team’s channel.</p>
          )}
        </div>
      </section>
      {mayImport && (
        <section className="card" aria-labelledby="import-data">
          <header>
            <h2 id="import-data">Import</h2>
            <Button small className="end" onClick={() => open({ do: 'import' })}>
              Import a database
            </Button>
          </header>
          <p className="pad dim">While it is empty, this service can get the data of a database that runs elsewhere.</p>
        </section>
      )}
    </>
  )
}
