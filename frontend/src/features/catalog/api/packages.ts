/** Paginated packages that match a search and its filters, with facet counts. */
import { infiniteQueryOptions, keepPreviousData } from '@tanstack/react-query'
import { api, nextPath } from '../../../api/client'
import type { PackageList } from '../../../api/types'
import type { CatalogueSearch } from '../rules/search'

/** One card per name; when filtered by name, one card per package. */
export const packagesQuery = ({ q, name, category, badge, sort }: CatalogueSearch) =>
  infiniteQueryOptions({
    queryKey: ['packages', 'list', { q, name, category, badge, sort }],
    queryFn: ({ pageParam, signal }) =>
      pageParam
        ? api.get<PackageList>(pageParam, { signal })
        : api.get<PackageList>('catalog/packages/', {
            query: { q, name, category, badge, sort, grouped: name ? undefined : true, limit: 60 },
            signal,
          }),
    initialPageParam: '',
    getNextPageParam: (last) => nextPath(last.next) ?? undefined,
    // The counts come from the last fetched page.
    select: ({ pages }): PackageList =>
      pages.reduce((before, page) => ({ ...page, results: [...before.results, ...page.results] })),
    placeholderData: keepPreviousData,
    staleTime: 30_000,
  })
