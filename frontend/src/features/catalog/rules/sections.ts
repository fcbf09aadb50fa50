/** Packages by category, in facet order. */
import type { PackageCard, PackageList } from '../../../api/types'
import { catalogTexts } from './texts'

export interface CatalogSection {
  name: string
  title: string
  packages: PackageCard[]
}

/** One section per category; categories without a facet come last. */
export function sectionsOf(list: Pick<PackageList, 'results' | 'facets'>): CatalogSection[] {
  const shelves: CatalogSection[] = list.facets.categories.map(({ name, title }) => ({
    name,
    title,
    packages: list.results.filter((each) => each.category === name),
  }))
  const known = new Set(shelves.map((shelf) => shelf.name))
  const others = list.results.filter((each) => !known.has(each.category))
  return [...shelves, { name: 'others', title: catalogTexts.others, packages: others }].filter(
    (shelf) => shelf.packages.length > 0,
  )
}
