import { expect, test } from 'vitest'
import { logStoreUrl } from './log-store'

const place = { namespace: 'shop', service: 'db', pod: 'db-0', container: 'a&b="c"' }
const now = Date.parse('2026-11-01T12:00:00Z')

test('values are URL-encoded and the last hour is shown', () => {
  expect(logStoreUrl('https://l/?n={namespace}&c={container}&f={from}&t={to_ms}', place, now)).toBe(
    `https://l/?n=shop&c=a%26b%3D%22c%22&f=2026-11-01T11%3A00%3A00.000Z&t=${now}`,
  )
})

test('the time range is centered on the selected timestamp', () => {
  const url = logStoreUrl('https://l/{from}/{to}', { ...place, at: '2026-11-01T10:00:00Z' }, now)
  expect(decodeURIComponent(url)).toBe('https://l/2026-11-01T09:30:00.000Z/2026-11-01T10:30:00.000Z')
})
