/** The first step of adopting a Helm release: choosing its cluster. */
import { useQuery } from '@tanstack/react-query'
import { Link, Navigate } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { ButtonLink } from '../../components/button'
import { Icon } from '../../components/icon'
import { PageHead } from '../../components/page'
import { Empty, QueryView } from '../../components/states'
import { totalsQuery } from '../../lib/services'
import { useOrg } from '../../lib/session'

function Choice({ org, clusters }: { org: string; clusters: { id: string; name: string }[] }): ReactElement {
  const [first, second] = clusters
  if (first && !second) return <Navigate to="/o/$org/clusters/$id/releases" params={{ org, id: first.id }} replace />
  return (
    <section className="card">
      {first ? (
        <>
          <header>
            <h2>Which cluster is it on?</h2>
          </header>
          <ul className="totals">
            {clusters.map(({ id, name }) => (
              <li key={id}>
                <Icon name="cluster" />
                <Link className="break" to="/o/$org/clusters/$id/releases" params={{ org, id }}>
                  {name}
                </Link>
              </li>
            ))}
          </ul>
        </>
      ) : (
        <Empty
          title="No cluster is connected"
          action={
            <ButtonLink variant="main" to="/o/$org/clusters/new" params={{ org }}>
              Connect a cluster
            </ButtonLink>
          }
        >
          Connect the cluster that the release runs on.
        </Empty>
      )}
    </section>
  )
}

export function AdoptPage(): ReactElement {
  const org = useOrg()
  return (
    <>
      <PageHead
        title="Adopt a Helm release"
        lead="A release installed with Helm becomes a service, without a restart."
      />
      <QueryView query={useQuery(totalsQuery(org))} what="the clusters">
        {({ clusters }) => <Choice org={org} clusters={clusters.filter(({ state }) => state === 'registered')} />}
      </QueryView>
    </>
  )
}
