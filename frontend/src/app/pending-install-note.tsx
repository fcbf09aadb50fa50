/** Says which install waits for a cluster, and opens its form once one is connected. */
import { useQuery } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { type ReactElement, useEffect, useState } from 'react'
import { Button } from '../components/button'
import { pendingInstall } from '../lib/pending-install'
import { clustersQuery } from '../lib/subjects'

export default function PendingInstallNote({ org }: { org: string }): ReactElement | null {
  const navigate = useNavigate()
  const [install, setInstall] = useState(() => pendingInstall.get(org))
  const clusters = useQuery({ ...clustersQuery(org), enabled: install !== null, refetchInterval: 2000 })
  const cluster = clusters.data?.results.find(({ state }) => state === 'registered')?.name
  useEffect(() => {
    if (!install) pendingInstall.clear(org)
    if (!install || !cluster) return
    setInstall(null)
    void navigate({
      to: '/o/$org/catalogue/$package/install',
      params: { org, package: install.package },
      search: { plan: install.plan, cluster },
    })
  }, [install, cluster, org, navigate])
  return (
    install && (
      <div className="note" role="status">
        <p className="grow break">The install form of {install.package} opens as soon as a cluster is connected.</p>
        <Button small onClick={() => setInstall(null)}>
          Not now
        </Button>
      </div>
    )
  )
}
