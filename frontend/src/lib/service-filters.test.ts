import { expect, test } from 'vitest'
import { isFiltered, nextSort, readServiceFilters, serviceQueryOf } from './service-filters'

test('the URL holds several values of a filter; unknown ones are dropped', () => {
  expect(
    readServiceFilters({
      verdict: 'failed,degraded',
      q: 2026,
      sort: 'length',
      state: 'present',
      other: 'x',
      cluster: '',
    }),
  ).toEqual({ verdict: 'failed,degraded', q: '2026' })
  expect(readServiceFilters({ sort: '-name', state: 'uninstalled' })).toEqual({ sort: '-name', state: 'uninstalled' })
})

test('each filter value is sent to the API', () => {
  expect(serviceQueryOf({ verdict: 'failed,degraded', cluster: 'prod eu', q: 'a b' })).toEqual({
    verdict: ['failed', 'degraded'],
    cluster: ['prod eu'],
    q: ['a b'],
    state: [],
  })
})

test('sorting does not count as a filter', () => {
  expect([isFiltered({ sort: 'name' }), isFiltered({ q: 'a' }), isFiltered({})]).toEqual([false, true, false])
})

test('a click on a column sorts by it, and a second click reverses the order', () => {
  expect([
    nextSort(undefined, 'name'),
    nextSort('name', 'name'),
    nextSort('-name', 'name'),
    nextSort('name', 'severity'),
    nextSort(undefined, 'severity'),
  ]).toEqual(['name', '-name', 'name', undefined, '-severity'])
})
