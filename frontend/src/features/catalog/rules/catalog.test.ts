import { expect, test } from 'vitest'
import { readCatalogueSearch, withBadge } from './search'
import { shelvesOf } from './shelves'

test('the URL keeps only known parameters', () => {
  expect(readCatalogueSearch({ q: 'kafka', category: '', sort: 'popular', other: 1 })).toEqual({ q: 'kafka' })
  expect(readCatalogueSearch({ q: 7, sort: 'newest', cluster: 'prod-eu' })).toEqual({
    sort: 'newest',
    cluster: 'prod-eu',
  })
})

test('a badge filter is toggled on and off', () => {
  const chosen = withBadge(readCatalogueSearch({ badge: 'signed' }), 'verified')
  expect(chosen).toEqual({ badge: ['signed', 'verified'] })
  expect(withBadge(withBadge(chosen, 'signed'), 'verified').badge).toBeUndefined()
})

test('cards of later pages come last, whatever their category', () => {
  const [first, later] = [{ category: 'web' }, { category: 'web' }]
  const categories = ['caches', 'web'].map((name) => ({ name, title: name }))
  expect(shelvesOf([first, later], categories, 1)).toEqual([
    ['web', [first]],
    ['More packages', [later]],
  ])
})
