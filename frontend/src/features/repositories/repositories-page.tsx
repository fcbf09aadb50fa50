/** Chart repositories: what they add to the catalogue, and their status. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Repository } from '../../api/types'
import { Button } from '../../components/button'
import { Icon } from '../../components/icon'
import { PageHead } from '../../components/page'
import { Empty, QueryView, SkeletonCard } from '../../components/states'
import { useOrg, useRole } from '../../lib/session'
import { repositoriesQuery } from './api/repositories'
import { RepositoryDialog } from './components/repository-dialog'
import { RepositoryTable } from './components/repository-table'
import { SuggestionsCard } from './components/suggestions-card'
import { repositoryTexts } from './rules/texts'

export function RepositoriesPage(): ReactElement {
  const org = useOrg()
  const isOwner = useRole() === 'owner'
  const query = useQuery(repositoriesQuery(org))
  const [edited, setEdited] = useState<Repository | 'new' | null>(null)
  const addButton = (
    <Button variant="main" onClick={() => setEdited('new')}>
      <Icon name="plus" />
      Add a repository
    </Button>
  )
  return (
    <>
      <PageHead
        title="Repositories"
        lead="Helm repositories and OCI registries whose charts appear in your catalogue."
        crumbs={[{ label: 'Catalogue', link: { to: '/o/$org/catalogue', params: { org } } }]}
        acts={
          isOwner ? (
            (query.data?.length ?? 0) > 0 && addButton
          ) : (
            <span className="small dim">Owners of the organization can add repositories.</span>
          )
        }
      />
      <QueryView
        query={query}
        what="the repositories"
        skeleton={<SkeletonCard lines={4} />}
        isEmpty={(rows) => rows.length === 0}
        empty={
          <section className="card">
            <Empty title={repositoryTexts.empty} action={isOwner && addButton}>
              A repository adds its charts to your catalogue. Each is fetched and checked when it is opened.
            </Empty>
          </section>
        }
      >
        {(rows) => <RepositoryTable org={org} rows={rows} onEdit={setEdited} />}
      </QueryView>
      {isOwner && query.data && <SuggestionsCard org={org} rows={query.data} />}
      {isOwner && edited && (
        <RepositoryDialog org={org} row={edited === 'new' ? null : edited} onClose={() => setEdited(null)} />
      )}
    </>
  )
}
