/** Where the organization's builds push their images. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { Button, ButtonLink } from '../../../components/button'
import { QueryView, Skeleton } from '../../../components/states'
import { buildSettingsQuery } from '../../../lib/build-settings'
import { BuildsDialog } from './builds-dialog'

export function BuildsCard({ org, isOwner }: { org: string; isOwner: boolean }): ReactElement {
  const query = useQuery(buildSettingsQuery(org))
  const [isEditing, setEditing] = useState(false)
  return (
    <section className="card" aria-labelledby="builds">
      <header>
        <h2 id="builds">Registry for builds</h2>
      </header>
      <div className="pad stack">
        <QueryView query={query} what="the build settings" skeleton={<Skeleton height="4rem" />}>
          {(settings) => (
            <>
              {settings.registry ? (
                <p className="break">
                  Built images go to <b>{settings.registry}</b>.
                </p>
              ) : settings.services.length === 0 ? (
                <p className="dim">
                  There is none yet. To deploy from git, install a registry on the cluster, or name your own in the
                  build settings.
                </p>
              ) : (
                <>
                  <p className="dim">Built images go to the registry on their cluster.</p>
                  {settings.services.map(({ id, name, cluster }) => (
                    <p key={id}>
                      <Link to="/o/$org/services/$id" params={{ org, id }}>
                        {name}
                      </Link>{' '}
                      on {cluster}
                    </p>
                  ))}
                </>
              )}
              <div className="row">
                {!settings.registry && (
                  <ButtonLink to="/o/$org/catalogue/$package/install" params={{ org, package: 'registry' }}>
                    Install a registry
                  </ButtonLink>
                )}
                <Button disabled={!isOwner} onClick={() => setEditing(true)}>
                  Build settings
                </Button>
                {!isOwner && <span className="small dim">Owners can change the build settings.</span>}
              </div>
              {isEditing && <BuildsDialog org={org} settings={settings} onClose={() => setEditing(false)} />}
            </>
          )}
        </QueryView>
      </div>
    </section>
  )
}
