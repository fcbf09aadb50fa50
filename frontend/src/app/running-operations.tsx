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
  const running = page.results.filter(({ state }) => state !== 'queued')
  const waiting = page.results.filter(({ state }) => state === 'queued')
  const counts = [running.length && `${running.length} running`, waiting.length && `${waiting.length} waiting`]
  // The first page has the newest operations, so those that run may all be on later ones.
  const summary = page.next ? `${page.results.length}+ active` : counts.filter(Boolean).join(', ')
  const items: MenuItem[] = [
    ...[...running, ...waiting].slice(0, mostListed).map(
      (operation): MenuItem => ({
        group: operation.state === 'queued' ? 'Waiting to start' : 'Running',
        label: operationTitle(operation),
        link: { to: '/o/$org/operations/$id', params: { org, id: operation.id } },
      }),
    ),
    { label: 'All operations', icon: 'clock', link: { to: '/o/$org/activity/operations', params: { org } } },
  ]
  return (
    <Menu label="Active operations" items={items}>
      <button type="button" className="btn quiet num">
        <VerdictIcon verdict="progressing" />
        {summary}
      </button>
    </Menu>
  )
}
