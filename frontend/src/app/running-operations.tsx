/** The operations that are running or waiting; shown in the top bar while there are any. */
import { useInfiniteQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { VerdictIcon } from '../components/icon'
import { Menu, type MenuItem } from '../components/menu'
import { operationsQuery } from '../features/activity/api/list-operations'
import { operationTitle } from '../lib/operations'

const mostListed = 8

export function RunningOperations({ org }: { org: string }): ReactElement | null {
  const page = useInfiniteQuery(operationsQuery(org, { state: 'active' })).data?.pages[0]
  if (!page?.results.length) return null
  const items: MenuItem[] = [
    ...page.results.slice(0, mostListed).map(
      (operation): MenuItem => ({
        group: 'Running operations',
        label: operationTitle(operation),
        link: { to: '/o/$org/operations/$id', params: { org, id: operation.id } },
      }),
    ),
    { label: 'All operations', icon: 'clock', link: { to: '/o/$org/activity/operations', params: { org } } },
  ]
  return (
    <Menu label="Running operations" items={items}>
      <button type="button" className="btn quiet num">
        <VerdictIcon verdict="progressing" />
        {page.results.length}
        {page.next && '+'} running
      </button>
    </Menu>
  )
}
