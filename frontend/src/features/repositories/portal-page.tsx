/** For portal administrators: the repositories whose charts everybody finds. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Repository } from '../../api/types'
import { ButtonLink } from '../../components/button'
import { PageHead } from '../../components/page'
import { Empty, QueryView } from '../../components/states'
import { useOrg } from '../../lib/session'
import { repositoriesQuery } from './api/repositories'
import { RepositoryDialog } from './components/repository-dialog'
import { RepositoryTable } from './components/repository-table'

function ForEverybody({ org }: { org: string }): ReactElement {
  const query = useQuery({ ...repositoriesQuery(org), select: (rows) => rows.filter((row) => row.everybody) })
  const [edited, setEdited] = useState<Repository | null>(null)
  return (
    <>
      <QueryView
        query={query}
        what="the repositories"
        isEmpty={(rows) => rows.length === 0}
        empty={
          <section className="card">
            <Empty title="No portal-wide repositories yet">
              Add one to an organization that you own, and share it with everybody in the same dialog.
            </Empty>
          </section>
        }
      >
        {(rows) => <RepositoryTable org={org} rows={rows} onEdit={setEdited} />}
      </QueryView>
      {edited && <RepositoryDialog org={org} row={edited} onClose={() => setEdited(null)} />}
    </>
  )
}

export function PortalRepositoriesPage(): ReactElement {
  const org = useOrg()
  return (
    <>
      <PageHead
        title="Repositories"
        lead="Their charts are in the catalogue of every organization. Each is managed by the one that added it."
        acts={
          org && (
            <ButtonLink to="/o/$org/settings/repositories" params={{ org }} search={{ add: true }}>
              Add a repository
            </ButtonLink>
          )
        }
      />
      {org ? <ForEverybody org={org} /> : <Empty title="Join or create an organization first" />}
    </>
  )
}
