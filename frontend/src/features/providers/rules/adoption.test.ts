import type { ProviderPackage } from '../../../api/types'
import {
  adoptionText,
  healthCounts,
  healthyPercent,
  healthyShare,
  installsByWeek,
  versionBars,
  weekColumns,
} from './adoption'
import { needsOf } from './needs'
import { providerTexts } from './texts'

const none = { healthy: 0, progressing: 0, degraded: 0, failed: 0, suspended: 0, unknown: 0 }
const entry: ProviderPackage = {
  listing: 'public',
  message: '',
  package: { name: 'kafka', title: 'Kafka' },
  installs: 3,
  failed_operations: [],
  versions: [
    { version: '2.4.1', installs: 2, health: { ...none, healthy: 1, failed: 1 } },
    { version: '2.4.0', installs: 1, health: { ...none, healthy: 1 } },
  ],
}
test('bars are relative to the most used version', () => {
  expect(versionBars(entry)).toEqual([
    { version: '2.4.1', installs: 2, percent: 100, healthy: 1 },
    { version: '2.4.0', installs: 1, percent: 50, healthy: 1 },
  ])
  expect(versionBars(entry).map(healthyPercent)).toEqual([50, 50])
})
test('health is counted over all versions', () => {
  expect(healthCounts(entry)).toEqual({ failed: 1, healthy: 2 })
})
test('the share is whole only when all are healthy', () => {
  expect(healthyShare(entry)).toEqual({ percent: 66, text: '2 of 3' })
  expect(healthyShare({ ...entry, installs: 0 })).toBeNull()
})

test('adoption is compared with four weeks ago, where there is something to compare', () => {
  const week = (versions: Record<string, number>) => ({ at: '', versions })
  const weeks = [week({ '1.0.0': 2 }), week({}), week({}), week({}), week({ '1.0.0': 1, '2.0.0': 2 })]
  const found = { package: 'shop', newest: '2.0.0', on_newest: 2, installs: 3, weeks }
  expect(adoptionText(found)).toBe(
    `${providerTexts.adoption('2.0.0', 2, 3)}; ${providerTexts.earlierAdoption(4, 0, 2)}`,
  )
  expect(adoptionText({ ...found, weeks: weeks.slice(-1) })).toBe(providerTexts.adoption('2.0.0', 2, 3))
})

test('weeks start at the first install, newest version first, with old versions merged', () => {
  const week = (versions: Record<string, number>) => ({ at: '', versions })
  const weeks = [week({}), week({ '1': 2 }), week({ '1': 1, '2': 1, '3': 1, '4': 1, '5': 4 })]
  const found = { package: 'shop', newest: '5', on_newest: 4, installs: 8, weeks }
  const columns = weekColumns(found, ['5', '4', '3', '2', '1'])
  expect(columns.map(({ installs, percent }) => [installs, percent])).toEqual([
    [2, 25],
    [8, 100],
  ])
  expect(columns.map(({ parts }) => parts.map((part) => `${part.installs} ${part.version}`))).toEqual([
    [`2 ${providerTexts.olderVersions}`],
    ['4 5', '1 4', '1 3', `2 ${providerTexts.olderVersions}`],
  ])
  expect(weekColumns({ ...found, weeks: [week({})] }, [])).toEqual([])
  const shades = weekColumns(found, ['5', '4', '3', '2'])
    .at(-1)
    ?.parts.map((part) => part.shade)
  expect(new Set(shades).size).toBe(shades?.length)
})
test('the installs of a week are those of all packages and versions', () => {
  const of = (...weeks: Record<string, number>[]) => ({
    package: '',
    newest: '',
    on_newest: 0,
    installs: 0,
    weeks: weeks.map((versions) => ({ at: '', versions })),
  })
  expect(installsByWeek([of({}, { a: 1, b: 2 }), of({ a: 4 }, { a: 5 })]).map(({ value }) => value)).toEqual([4, 8])
})
test('unanswered requests and unhealthy versions need the provider', () => {
  expect(needsOf([entry], 2, []).map(({ page, verdict }) => [page, verdict])).toEqual([
    ['support', 'degraded'],
    ['customers', 'failed'],
  ])
  expect(needsOf([{ ...entry, versions: [] }], 0, [])).toEqual([])
})
