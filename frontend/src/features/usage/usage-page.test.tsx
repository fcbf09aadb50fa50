import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { money, priceOf } from '../../lib/prices'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf, problem } from '../../test/server'
import { draftOf } from './rules/price-draft'
import { usageTexts } from './rules/texts'

const costs = [{ currency: 'EUR', amount: '12.50' }]
const used = { hours: 240, cpu_hours: 120.25, memory_gib_hours: 480, storage_gib_hours: 0, costs }
const line = { ...used, service: 's1', name: 'shop-db', cluster: 'prod', package: 'acme/web', plan: 'small' }
const month = { month: '2026-11', months: ['2026-12', '2026-11'], lines: [], total: used, cut: false }

test('a month shows its services, their cost and the total', async () => {
  answer('get', 'organizations/tern/usage/', { ...month, lines: [{ ...line, is_practice: false }] })
  const { container } = renderAt('/o/tern/usage')
  const row = (await screen.findByRole('link', { name: 'shop-db' })).closest('tr') as HTMLElement
  expect(within(row).getByText('€12.50')).toBeVisible()
  expect(within(row).getByText('120.3')).toBeVisible()
  expect(screen.getByRole('link', { name: 'Export as CSV' })).toHaveAttribute(
    'href',
    expect.stringContaining('organizations/tern/usage/export/?month=2026-11'),
  )
  expect(await violations(container)).toEqual([])
})

test('shows an empty state without usage, and an error when loading fails', async () => {
  answer('get', 'organizations/tern/usage/', month)
  renderAt('/o/tern/usage')
  expect(await screen.findByText(usageTexts.empty('November 2026'))).toBeVisible()
  answer('get', 'organizations/tern/usage/', problem('request.failed', 'The database is away', ''), 503)
  renderAt('/o/tern/usage?month=2026-12')
  expect(await screen.findByText('The database is away')).toBeVisible()
})

test('a provider sees organizations and sets a price', async () => {
  answer('get', 'providers/acme/usage/', {
    ...month,
    lines: [{ ...used, organization: 'beta', package: 'web', plan: '' }],
  })
  answer(
    'get',
    'providers/acme/packages/',
    listOf([{ package: { name: 'web', title: 'Web' }, versions: [], installs: 0 }]),
  )
  answer('get', 'providers/acme/packages/web/prices/', listOf([]))
  answer('get', 'providers/acme/packages/web/', { name: 'web', plans: [{ name: 'small', title: 'Small' }] })
  const sent = answer('post', 'providers/acme/packages/web/prices/', {}, 201)
  const { user } = renderAt('/p/acme/usage')
  expect(await screen.findByText(usageTexts.keptData)).toBeVisible()
  await user.click(await screen.findByRole('button', { name: 'Set a price' }))
  await user.type(await screen.findByLabelText('Per plan hour'), '0,25')
  await user.click(screen.getByRole('button', { name: 'Set the price' }))
  await waitFor(() => expect(sent).toHaveLength(1))
  expect(sent[0]?.body).toMatchObject({ per_hour: '0.25', currency: 'EUR' })
})

const price = (since: string, plan = '', per_hour = '1') => ({
  id: since + plan,
  plan,
  currency: 'EUR',
  per_hour,
  per_cpu_hour: '0.5',
  per_memory_hour: '0',
  per_storage_month: '0.1',
  since,
  notice_until: null,
})

test('a plan uses its own price, otherwise the general one, and never a future one', () => {
  const prices = [price('2026-01-01T00:00Z'), price('2026-02-01T00:00Z', 'small'), price('2027-01-01T00:00Z', 'small')]
  const at = (time: string, plan: string) => priceOf(prices, plan, Date.parse(time))?.id
  expect(at('2026-01-10T00:00Z', 'small')).toBe('2026-01-01T00:00Z')
  expect(at('2026-03-01T00:00Z', 'small')).toBe('2026-02-01T00:00Zsmall')
  expect(at('2025-01-01T00:00Z', 'small')).toBeUndefined()
})

test('amounts', () => {
  expect(money('0.000250', 'EUR', 6)).toBe('€0.00025')
  expect(money(1, 'A1B')).toBe('1 A1B')
  const data = new FormData()
  data.set('currency', 'EUR')
  data.set('per_hour', '1,5')
  expect(draftOf(data)).toMatchObject({ per_hour: '1.5', per_cpu_hour: '0', plan: '' })
})
