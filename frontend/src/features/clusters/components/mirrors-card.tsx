/** The mirrors and the DNS domain that new services take from a cluster. */
import { type ReactElement, useState } from 'react'
import type { Cluster } from '../../../api/types'
import { Button } from '../../../components/button'
import { useMayChange } from '../../../lib/session'
import { TextDialog } from './text-dialog'

const dialogs = {
  image_mirror: {
    title: 'Image mirror',
    label: 'Registry',
    help: 'It replaces the registry in the name of each image. Empty: the public registries.',
    placeholder: 'registry.example.org/mirror',
  },
  pypi_mirror: {
    title: 'PyPI mirror',
    label: 'URL',
    help: 'An index that needs no login. Empty: pypi.org.',
    placeholder: 'https://pypi.example.org/simple',
  },
  maven_mirror: {
    title: 'Maven mirror',
    label: 'URL',
    help: 'A repository that needs no login. Empty: Maven Central.',
    placeholder: 'https://maven.example.org/maven2',
  },
  dns_domain: {
    title: 'DNS domain',
    label: 'Domain',
    help: 'What follows “.svc.” in the name of a Service. Empty: as read from the cluster.',
    placeholder: 'cluster.local',
  },
}
type Setting = keyof typeof dialogs

function shownValue(cluster: Cluster, setting: Setting): string {
  if (cluster[setting]) return cluster[setting]
  if (setting !== 'dns_domain') return cluster.is_guest ? 'Same as the host' : 'None'
  return cluster.inventory?.dns_domain ? `${cluster.inventory.dns_domain} (detected)` : 'cluster.local (assumed)'
}

export function MirrorsCard({ cluster }: { cluster: Cluster }): ReactElement {
  const [field, setField] = useState<Setting | null>(null)
  const mayChange = useMayChange()
  return (
    <section className="card" aria-labelledby="mirrors">
      <header>
        <h2 id="mirrors">Mirrors and DNS</h2>
      </header>
      <div className="pad stack">
        <p className="dim">
          New services, their builds and their backups use these. An existing service can take the mirrors in its
          Advanced settings.
        </p>
        {(Object.keys(dialogs) as Setting[]).map((setting) => (
          <div className="row" key={setting}>
            <span className="grow break">
              {dialogs[setting].title}
              <span className="small dim block-line">{shownValue(cluster, setting)}</span>
            </span>
            <Button
              small
              disabled={!mayChange}
              aria-label={`Edit ${dialogs[setting].title}`}
              onClick={() => setField(setting)}
            >
              Edit
            </Button>
          </div>
        ))}
      </div>
      {field && (
        <TextDialog {...dialogs[field]} verb="Save" field={field} cluster={cluster} onClose={() => setField(null)} />
      )}
    </section>
  )
}
