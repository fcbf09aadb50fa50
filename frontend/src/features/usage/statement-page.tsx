/** An organization's monthly statement from one provider. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { useNavigate, useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { apiUrl } from '../../api/client'
import { PageHead } from '../../components/page'
import { QueryView, SkeletonCard } from '../../components/states'
import { statementQuery } from './api/statements'
import { StatementView } from './components/statement-view'

const route = '/o/$org/usage/statements/$from'

export function StatementPage(): ReactElement {
  const { org, from: provider } = useParams({ from: `/app${route}` })
  const query = useQuery(statementQuery(org, provider, useSearch({ from: `/app${route}` }).month))
  const navigate = useNavigate({ from: route })
  return (
    <>
      <PageHead
        title={query.data?.provider_name ?? provider}
        crumbs={[{ label: 'Usage', link: { to: '/o/$org/usage', params: { org } } }]}
      />
      <QueryView query={query} what="the statement" skeleton={<SkeletonCard lines={6} />}>
        {(statement) => (
          <StatementView
            statement={statement}
            exportUrl={(month) =>
              apiUrl('/organizations/{org}/statements/{provider}/export/', {
                path: { org, provider },
                query: { month },
              })
            }
            onMonth={(month) => void navigate({ search: { month } })}
          />
        )}
      </QueryView>
    </>
  )
}
