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

const verbFor = (release: FoundRelease) => (release.of_other_portal ? 'Take over' : 'Adopt')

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
  const { name, namespace, of_other_portal } = release
  return (
    <ConfirmDialog
      title={`${verbFor(release)} ${name}?`}
      opened
      onClose={onClose}
      verb={verbFor(release)}
      busy={adopt.isPending}
      problem={adopt.error}
      onConfirm={() => follow(adopt.mutateAsync({ name, namespace, ...(of_other_portal && { take_over: true }) }))}
    >
      <p>
        The release in the namespace {release.namespace} becomes a service of your organization, with its current chart
        and values. A chart that your catalogue lacks is added to it. Nothing restarts. Use Anywhere for its next
        changes, not helm.
      </p>
      {of_other_portal && (
        <p>
          The other portal can no longer change it. To keep its backups, first set the backup storage with that portal’s
          recovery key.
        </p>
      )}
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
                {release.of_other_portal && <p className="small dim">Another portal manages it.</p>}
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
                  aria-label={`${verbFor(release)} ${release.name}`}
                >
                  {verbFor(release)}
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
