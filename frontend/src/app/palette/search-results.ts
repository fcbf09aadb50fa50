/** Server search results: services with their actions, stacks, clusters, people and packages. */

import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { api } from '../../api/client'
import { membersQuery } from '../../lib/members'
import { useMayChange, useRole } from '../../lib/session'
import { useClusterActions, useServiceActions } from './action-results'
import { type Command, matchRank } from './command'
import { serviceActions } from './service-actions'
import { actionCommands, placeHint } from './service-commands'

/** Commands for resources whose name contains the query; empty below two characters. */
export function useSearchResults(org: string, text: string): Command[] {
  const [typed] = useDebouncedValue(text.trim(), 150)
  const q = typed.replace(/^(install|open)\s+/i, '')
  const actions = [...useServiceActions(org, typed), ...useClusterActions(org, typed)]
  const role = useRole()
  const mayChange = useMayChange()
  const enabled = q.length > 1 && org !== ''
  const services = useQuery({
    queryKey: ['palette', org, 'services', q],
    enabled,
    queryFn: ({ signal }) =>
      api.get('/organizations/{org}/services/summaries/', { path: { org }, query: { q: [q], limit: 6 }, signal }),
  })
  const stacks = useQuery({
    queryKey: ['palette', org, 'stacks', q],
    enabled,
    queryFn: ({ signal }) => api.get('/organizations/{org}/stacks/', { path: { org }, query: { q, limit: 4 }, signal }),
  })
  const clusters = useQuery({
    queryKey: ['palette', org, 'clusters', q],
    enabled,
    queryFn: ({ signal }) =>
      api.get('/organizations/{org}/clusters/', { path: { org }, query: { q, limit: 4 }, signal }),
  })
  const packages = useQuery({
    queryKey: ['palette', 'packages', q],
    enabled,
    queryFn: ({ signal }) => api.get('/catalog/packages/', { query: { q, limit: 5 }, signal }),
  })
  const people = useQuery({ ...membersQuery(org), enabled, staleTime: 60_000 })
  if (!enabled) return []
  return [
    ...(services.data?.results ?? []).flatMap((each): Command[] => [
      {
        id: each.id,
        label: each.name,
        hint: placeHint(each),
        icon: 'services',
        link: { to: '/o/$org/services/$id', params: { org, id: each.id } },
      },
      ...serviceActions
        .filter(({ page }) => page === '/connect')
        .flatMap((action) => actionCommands(org, each, role, action)),
    ]),
    ...actions,
    ...(stacks.data?.results ?? []).map(
      (each): Command => ({
        id: each.id,
        label: each.name,
        hint: `${each.package.title} on ${each.cluster.name}`,
        icon: 'services',
        link: { to: '/o/$org/stacks/$id', params: { org, id: each.id } },
      }),
    ),
    ...(clusters.data?.results ?? []).map(
      (each): Command => ({
        id: each.id,
        label: each.name,
        hint: each.is_practice ? 'Practice cluster' : 'Cluster',
        icon: 'cluster',
        link: { to: '/o/$org/clusters/$id', params: { org, id: each.id } },
      }),
    ),
    ...(people.data ?? []).flatMap(({ id, name, email, role }): Command[] => {
      const command: Command = {
        id,
        label: name || email,
        hint: `${name ? `${email}, ` : ''}${role}`,
        icon: 'user',
        link: { to: '/o/$org/settings/members', params: { org } },
      }
      return matchRank(command, q) === null ? [] : [command]
    }),
    ...(packages.data?.results ?? []).flatMap((each): Command[] => [
      {
        id: `package-${each.name}`,
        label: each.title,
        hint: each.summary,
        icon: 'box',
        names: [each.name],
        link: { to: '/o/$org/catalogue/$package', params: { org, package: each.name } },
      },
      ...(mayChange
        ? [
            {
              id: `install-${each.name}`,
              label: `Install ${each.title}`,
              hint: each.summary,
              icon: 'plus' as const,
              names: [`install ${each.name}`],
              link: { to: '/o/$org/catalogue/$package/install' as const, params: { org, package: each.name } },
            },
          ]
        : []),
    ]),
  ]
}
