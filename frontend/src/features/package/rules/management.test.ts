import { expect, test } from 'vitest'
import { concernsOf } from './management'

test('what is managed only in part says so', () => {
  const item = {
    management: { backups: 'scheduled', failover: 'none', failover_plans: [] },
    capabilities: [{ title: 'Backups', state: 'partly', detail: 'No messages.' }],
    plans: [],
    scaling: [
      { title: 'Brokers', in: 'guided' },
      { title: 'Controllers', in: 'refused' },
    ],
  }
  const [backups, scaling] = concernsOf(item as unknown as Parameters<typeof concernsOf>[0])
  expect(backups?.name).toBe('Backups (partly)')
  expect(scaling?.text).toBe('Brokers and Controllers: you choose how many. Controllers can only be added.')
})
