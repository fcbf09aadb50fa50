/** Server search results: services with their actions, stacks, clusters, people and packages. */

import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { api } from '../../api/client'
import { membersQuery } from '../../lib/members'
import { useMayChange, useRole } from '../../lib/session'
import { type Command, matchRank } from './command'
import { serviceCommands } from './service-commands'

/** "install kafka", "scale orders": the name is sent to the server, and the verb selects the action. */
const verb = new RegExp(
  '^(install|connect(?: to)?|open|events of|values of|history of|change|upgrade|scale|roll ?back|retry|restart|' +
    'export|uninstall|delete|remove)\\s+',
  'i',
)

/** The query without its leading verb, and whether that verb is a service action. */
export function parseQuery(text: string): { name: string; acts: boolean } {
  const found = verb.exec(text.trim())
  return { name: text.trim().replace(verb, ''), acts: found !== null && !/^(install|open)/i.test(found[0]) }
}

/** Commands for resources whose name contains the query; empty below two characters. */
export function useSearchResults(org: string, text: string): Command[] {
  const [{ name: q, acts }] = useDebouncedValue(parseQuery(text), 150)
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
    ...(services.data?.results ?? []).flatMap((each): Command[] => {
      const can = serviceCommands(org, each, role)
      return [
        {
          id: each.id,
          label: each.name,
          hint: `${each.package.title} on ${each.cluster.name}`,
          icon: 'services',
          link: { to: '/o/$org/services/$id', params: { org, id: each.id } },
        },
        ...(acts
          ? can.filter((command) => matchRank(command, text) !== null)
          : can.filter((command) => command.id === `${each.id}-connect`)),
      ]
    }),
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
