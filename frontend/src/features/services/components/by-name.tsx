/** Opens the service that a URL names by its name; several with that name are listed. */
import { useQuery } from '@tanstack/react-query'
import { useRouter } from '@tanstack/react-router'
import { type ReactElement, useEffect } from 'react'
import { ProblemPanel } from '../../../components/problem-panel'
import { Loading, SkeletonCard } from '../../../components/states'
import { namedServicesQuery } from '../api/get-named'

/** `problem` is shown when no service has the name. */
export function ByName({ org, name, problem }: { org: string; name: string; problem: unknown }): ReactElement {
  const { data, isPending } = useQuery(namedServicesQuery(org, name))
  const router = useRouter()
  useEffect(() => {
    const [first, second] = data ?? []
    if (second) void router.navigate({ to: '/o/$org/services', params: { org }, search: { q: name }, replace: true })
    else if (first) {
      const href = router.state.location.href.replace(/^(\/o\/[^/]+\/services\/)[^/?#]+/, `$1${first.id}`)
      void router.navigate({ href, replace: true })
    }
  }, [data, router, org, name])
  if (!isPending && !data?.length) return <ProblemPanel problem={problem} page />
  return (
    <Loading what="the service">
      <SkeletonCard lines={2} />
    </Loading>
  )
}
