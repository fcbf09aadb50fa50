import { expect, test } from 'vitest'
import type { PackageCard } from '../../../api/types'
import { readCatalogueSearch, withBadge } from './search'
import { sectionsOf } from './sections'
import { catalogTexts } from './texts'

const card = (name: string, category: string): PackageCard => ({
  kind: 'package',
  members: [],
  name,
  title: name,
  summary: '',
  category,
  icon_url: '',
  version: '1',
  app_version: '',
  listing: 'public',
  license: '',
  installs: 0,
  plans: [],
  provider: { slug: 'anywhere', name: 'Anywhere' },
  badges: [],
  successor: '',
  publishers: 1,
})

test('the URL keeps only known parameters', () => {
  expect(readCatalogueSearch({ q: 'kafka', category: '', sort: 'popular', other: 1 })).toEqual({ q: 'kafka' })
  expect(readCatalogueSearch({ q: 7, sort: 'newest', cluster: 'prod-eu' })).toEqual({
    sort: 'newest',
    cluster: 'prod-eu',
  })
})

test('packages are grouped by category, unknown ones last', () => {
  const shelves = sectionsOf({
    results: [card('odd', 'x'), card('postgresql', 'databases')],
    facets: {
      badges: [],
      categories: [
        { name: 'databases', title: 'Databases', count: 1 },
        { name: 'caches', title: 'Caches', count: 0 },
      ],
    },
  })
  expect(shelves.map((shelf) => [shelf.title, shelf.packages.map((each) => each.name)])).toEqual([
    ['Databases', ['postgresql']],
    [catalogTexts.others, ['odd']],
  ])
})

test('a badge filter is toggled on and off', () => {
  const chosen = withBadge(readCatalogueSearch({ badge: 'signed' }), 'verified')
  expect(chosen).toEqual({ badge: ['signed', 'verified'] })
  expect(withBadge(withBadge(chosen, 'signed'), 'verified').badge).toBeUndefined()
})
