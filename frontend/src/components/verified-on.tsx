/** On which clusters a version of a package has been verified. */
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import type { PackageCard, Verification } from '../api/types'
import { count } from '../lib/format'
import { outcomes, verificationsQuery } from '../lib/verifications'

interface Props {
  org: string
  item: Pick<PackageCard, 'name' | 'provider' | 'version'>
  cluster?: string
}

/** With a cluster, its result, whichever it is; without one, the clusters on which everything passed. */
export function useVerifications({ org, item, cluster }: Props): Verification[] {
  return (useQuery(verificationsQuery(org)).data ?? []).filter(
    (each) =>
      each.package === `${item.provider.slug}/${item.name}` &&
      each.version === item.version &&
      (cluster ? each.cluster === cluster : each.outcome === 'passed'),
  )
}

export function VerifiedOn(props: Props): ReactNode {
  const found = useVerifications(props)
  const [first] = found
  if (!first) return null
  const where = props.cluster ? 'this cluster' : found.length > 1 ? count(found.length, 'cluster') : first.cluster
  return (
    <span className={first.outcome === 'passed' ? 'tag' : 'tag warn'}>
      {outcomes[first.outcome].word} on {where}
    </span>
  )
}
