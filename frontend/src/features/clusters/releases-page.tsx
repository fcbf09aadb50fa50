/** Helm releases installed outside the portal. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Cluster, FoundRelease, VerdictName } from '../../api/types'
import { Button } from '../../components/button'
import { ConfirmDialog } from '../../components/dialog'
import { QueryView, SkeletonCard } from '../../components/states'
import { TableHead } from '../../components/table-head'
import { Verdict } from '../../components/verdict'
import { useFollow } from '../../lib/follow'
import { foundReleasesQuery, useAdoptRelease } from './api/found-releases'
import { useCluster } from './use-cluster'

function AdoptDialog({
  release,
  cluster,
  org,
  onClose,
}: {
  release: FoundRelease
  cluster: Cluster
  org: string
  onClose: () => void
}): ReactElement {
  const adopt = useAdoptRelease(cluster.id)
  const follow = useFollow(org)
  return (
    <ConfirmDialog
      title={`Adopt ${release.name}?`}
      opened
      onClose={onClose}
      verb="Adopt"
      busy={adopt.isPending}
      problem={adopt.error}
      onConfirm={() => follow(adopt.mutateAsync({ name: release.name, namespace: release.namespace }))}
    >
      <p>
        The release in the namespace {release.namespace} becomes a service of your organization, with its current chart
        and values. A chart that your catalogue lacks is added to it. Nothing restarts. Use Anywhere for its next
        changes, not helm.
      </p>
    </ConfirmDialog>
  )
}

function Rows({ releases, cluster, org }: { releases: FoundRelease[]; cluster: Cluster; org: string }): ReactElement {
  const [chosen, setChosen] = useState<FoundRelease | null>(null)
  if (releases.length === 0) return <p className="pad dim">No other Helm releases in this cluster.</p>
  return (
    <>
      <table className="flat tight">
        <TableHead columns={['Release', 'Chart', 'Health']} />
        <tbody>
          {releases.map((release) => (
            <tr key={`${release.namespace}/${release.name}`}>
              <td className="break">
                <b>{release.name}</b> <small className="dim">{release.namespace}</small>
                {release.note && <p className="small dim">{release.note}</p>}
              </td>
              <td data-l="Chart" className="break">
                {release.chart ? `${release.chart} ${release.version}` : 'unknown'}
              </td>
              <td data-l="Health" title={release.reason}>
                <Verdict verdict={release.health as VerdictName} />
              </td>
              <td className="right">
                <Button
                  small
                  disabled={release.status !== 'deployed'}
                  title={release.status === 'deployed' ? undefined : `Helm status: ${release.status}`}
                  onClick={() => setChosen(release)}
                  aria-label={`Adopt ${release.name}`}
                >
                  Adopt
                </Button>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {chosen && <AdoptDialog release={chosen} cluster={cluster} org={org} onClose={() => setChosen(null)} />}
    </>
  )
}

export function ReleasesPage(): ReactElement {
  const { org, cluster } = useCluster()
  const query = useQuery(foundReleasesQuery(cluster.id))
  return (
    <section className="card" aria-labelledby="releases">
      <header>
        <h2 id="releases">Other Helm releases</h2>
        <span className="faint small">each can be adopted as a service, without a restart</span>
      </header>
      <QueryView query={query} what="the releases" skeleton={<SkeletonCard lines={3} />}>
        {(found) => <Rows releases={found.results} cluster={cluster} org={org} />}
      </QueryView>
    </section>
  )
}
