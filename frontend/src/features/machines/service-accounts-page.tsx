/** Settings → Service accounts. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { Button } from '../../components/button'
import { SectionHead } from '../../components/page'
import { Empty, QueryView, SkeletonCard } from '../../components/states'
import { useOrg, useRole } from '../../lib/session'
import { serviceAccountsQuery } from './api/service-accounts'
import { AccountCard } from './components/account-card'
import { NewAccount } from './components/dialogs'

export function ServiceAccountsPage(): ReactElement {
  const org = useOrg()
  const isOwner = useRole() === 'owner'
  const query = useQuery({ ...serviceAccountsQuery(org), enabled: isOwner })
  const [isAdding, setAdding] = useState(false)
  return (
    <>
      <SectionHead
        title="Service accounts"
        lead="Limited access for CI jobs and other programs, independent of any person."
        acts={
          isOwner && (
            <Button variant="main" onClick={() => setAdding(true)}>
              New service account
            </Button>
          )
        }
      />
      {isOwner ? (
        <QueryView
          query={query}
          what="the service accounts"
          skeleton={<SkeletonCard />}
          isEmpty={(accounts) => accounts.length === 0}
          empty={<Empty title="No service accounts yet">Create one for each pipeline or program.</Empty>}
        >
          {(accounts) => accounts.map((account) => <AccountCard key={account.id} account={account} org={org} />)}
        </QueryView>
      ) : (
        <Empty title="Owners manage service accounts">Ask an owner of this organization for a token.</Empty>
      )}
      {isAdding && <NewAccount org={org} onClose={() => setAdding(false)} />}
    </>
  )
}
