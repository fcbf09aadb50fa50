import { screen } from '@testing-library/react'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, type Call, listOf, problem } from '../../test/server'
import { activityTexts } from './rules/texts'

const failed = {
  id: 'o1',
  kind: 'install',
  state: 'failed',
  summary: 'Install PostgreSQL 1.0.0',
  subject: { type: 'service', id: 's1', name: 'orders-db' },
  error: { title: 'The image postgres:99 was not found' },
  created_at: '2026-11-21T14:00:00Z',
}

describe('the list of operations', () => {
  test('shows each with its state and links to it', async () => {
    answer('get', 'organizations/tern/operations/', ({ url }: Call) =>
      listOf(url.searchParams.has('state') ? [] : [failed]),
    )
    renderAt('/o/tern/activity/operations')
    expect(await screen.findByRole('link', { name: 'Install orders-db' })).toHaveAttribute(
      'href',
      '/o/tern/operations/o1',
    )
    expect(screen.getByText('The image postgres:99 was not found')).toBeInTheDocument()
    expect(await violations()).toEqual([])
  })
  test('keeps the filter in the URL and sends it to the API', async () => {
    const calls = answer('get', 'organizations/tern/operations/', listOf([]))
    const { user, search } = renderAt('/o/tern/activity/operations')
    expect(await screen.findByText(activityTexts.noOperations)).toBeInTheDocument()
    await user.click(screen.getByRole('button', { name: 'Failed' }))
    expect(await screen.findByText(activityTexts.noOperationMatches)).toBeInTheDocument()
    expect(search()).toEqual({ state: 'failed' })
    expect(calls.at(-1)?.url.searchParams.get('state')).toBe('failed')
  })
  test('shows the reason when loading fails', async () => {
    answer('get', 'organizations/tern/operations/', problem('portal.busy', 'Anywhere is busy', 'Try again.'), 500)
    renderAt('/o/tern/activity/operations')
    expect(await screen.findByText('Anywhere is busy')).toBeInTheDocument()
  })
})
