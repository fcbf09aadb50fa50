/** Settings → Quotas: the clusters that the organization offers, and those that it is offered. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { Button } from '../../components/button'
import { SectionHead } from '../../components/page'
import { Empty, QueryView } from '../../components/states'
import { useOrg, useRole } from '../../lib/session'
import { sharesQuery } from '../../lib/shares'
import { clustersQuery } from '../../lib/subjects'
import { ShareCard } from './components/share-card'
import { ShareTermsDialog } from './components/share-terms-dialog'

export function QuotasPage(): ReactElement {
  const org = useOrg()
  const isOwner = useRole() === 'owner'
  const [isOffering, setOffering] = useState(false)
  const clusters = useQuery(clustersQuery(org)).data?.results ?? []
  const hosts = clusters.filter(
    (each) => each.state === 'registered' && each.access.mode === 'cluster' && !each.is_practice,
  )
  return (
    <>
      <SectionHead
        title="Quotas"
        lead="Namespaces of shared clusters. Owners offer and accept them."
        acts={
          isOwner &&
          hosts.length > 0 && (
            <Button variant="main" onClick={() => setOffering(true)}>
              Offer a cluster
            </Button>
          )
        }
      />
      <QueryView
        query={useQuery(sharesQuery(org))}
        what="quotas"
        isEmpty={(shares) => shares.length === 0}
        empty={
          <section className="card">
            <Empty title="No cluster is shared">
              You can offer a real cluster that is connected as a whole. To use another organization’s cluster, give its
              owner your short name, <b>{org}</b>.
            </Empty>
          </section>
        }
      >
        {(shares) => shares.map((share) => <ShareCard key={share.id} org={org} share={share} />)}
      </QueryView>
      {isOffering && <ShareTermsDialog org={org} hosts={hosts} onClose={() => setOffering(false)} />}
    </>
  )
}
