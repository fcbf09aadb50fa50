/** The domain below which new apps get their URLs, and who issues their certificates. */
import { type ReactElement, useState } from 'react'
import type { Cluster } from '../../../api/types'
import { Button } from '../../../components/button'
import { useMayChange } from '../../../lib/session'
import { TextDialog } from './text-dialog'

const dialogs = {
  app_domain: {
    title: 'App domain',
    label: 'Domain',
    help: 'Point its wildcard DNS record at the ingress controller. Existing apps keep their URLs.',
    placeholder: 'apps.example.org',
  },
  app_issuer: {
    title: 'Certificate issuer',
    label: 'ClusterIssuer',
    help: 'A cert-manager issuer. Empty: plain HTTP.',
    placeholder: 'letsencrypt',
  },
}

export function AppDomainCard({ cluster }: { cluster: Cluster }): ReactElement {
  const [field, setField] = useState<keyof typeof dialogs | null>(null)
  const mayChange = useMayChange()
  return (
    <section className="card" aria-labelledby="app-domain">
      <header>
        <h2 id="app-domain">App domain</h2>
      </header>
      <div className="pad stack">
        <p className="dim break">
          {cluster.app_domain
            ? `New apps get the URL http${cluster.app_issuer ? 's' : ''}://NAME.${cluster.app_domain}.`
            : 'Set a domain once, and each new app gets a URL below it.'}
        </p>
        <div className="row">
          <Button disabled={!mayChange} onClick={() => setField('app_domain')}>
            Set the domain
          </Button>
          {cluster.app_domain && (
            <Button disabled={!mayChange} onClick={() => setField('app_issuer')}>
              Set the issuer
            </Button>
          )}
        </div>
      </div>
      {field && (
        <TextDialog {...dialogs[field]} verb="Save" field={field} cluster={cluster} onClose={() => setField(null)} />
      )}
    </section>
  )
}
