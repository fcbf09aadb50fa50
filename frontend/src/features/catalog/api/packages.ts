/** Paginated packages that match a search and its filters, with facet counts. */
import { infiniteQueryOptions, keepPreviousData } from '@tanstack/react-query'
import { api, fromPageUrl, nextCursor, type Query } from '../../../api/client'
import type { PackageList } from '../../../api/types'
import type { CatalogueSearch } from '../rules/search'
import { pageSize } from '../rules/shelves'

/** One card per name; when filtered by name, one card per package. */
export const packagesQuery = ({ q, name, category, badge, sort }: CatalogueSearch) =>
  infiniteQueryOptions({
    queryKey: ['packages', 'list', { q, name, category, badge, sort }],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/catalog/packages/', {
        query: {
          q,
          name,
          category: category as Query<'/catalog/packages/'>['category'],
          badge: fromPageUrl(badge ?? []),
          sort,
          grouped: name ? undefined : true,
          limit: pageSize,
          cursor,
        },
        signal,
      }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
    // The counts come from the last fetched page.
    select: ({ pages }): PackageList =>
      pages.reduce((before, page) => ({ ...page, results: [...before.results, ...page.results] })),
    placeholderData: keepPreviousData,
    staleTime: 30_000,
  })
