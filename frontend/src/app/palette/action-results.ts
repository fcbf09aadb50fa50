/** The actions that a query names, for each service or cluster that can do them. */
import { useQueries, useQuery } from '@tanstack/react-query'
import { api } from '../../api/client'
import { totalsQuery } from '../../lib/services'
import { useMayChange, useRole } from '../../lib/session'
import { type Command, matchRank } from './command'
import { actionsIn } from './service-actions'
import { actionCommands, mayDo } from './service-commands'

const mostServices = 6

/** Without a service's name, the last row says that there are more services, or none. */
export function useServiceActions(org: string, text: string): Command[] {
  const role = useRole()
  const named = org === '' ? [] : actionsIn(text).filter(({ action }) => mayDo(action, role))
  const lists = useQueries({
    queries: named.map(({ action, rest }) => ({
      queryKey: ['palette', org, 'services', rest, action.label],
      queryFn: ({ signal }: { signal: AbortSignal }) =>
        api.get('/organizations/{org}/services/summaries/', {
          path: { org },
          query: { q: [rest], offers: action.needs && [action.needs], sort: 'name', limit: mostServices },
          signal,
        }),
    })),
  })
  return named.flatMap(({ action, rest }, place) => {
    const page = lists[place]?.data
    const commands = (page?.results ?? []).flatMap((service) => actionCommands(org, service, role, action))
    if (!page || rest !== '' || (commands.length > 0 && !page.next)) return commands
    const others: Command = {
      id: action.label,
      label: action.label.replace('%', page.next ? 'another service' : 'a service'),
      hint: page.next ? 'Add its name to the search' : 'None of your services can do this now',
      icon: action.icon,
      link: { to: '/o/$org/services', params: { org } },
    }
    return [...commands, others]
  })
}

const clusterActions = [
  ['Verify %', '', ['verify a cluster']],
  ['Share % with another organization', '/settings', ['share a cluster', 'quota']],
  ['Require approval on %', '/settings', ['approvals', 'four eyes', 'require a second person']],
  ['Set the app domain of %', '/settings', ['app domain', 'wildcard domain']],
  ['Add-ons of %', '/add-ons', ['monitoring', 'prometheus', 'log store']],
  ['Rename, reconnect or remove %', '/settings', ['rename', 'kubeconfig', 'replace credential', 'remove a cluster']],
] as const

export function useClusterActions(org: string, text: string): Command[] {
  const enabled = useMayChange() && org !== '' && text.trim().length > 2
  const clusters = useQuery({ ...totalsQuery(org), enabled }).data?.clusters ?? []
  if (!enabled) return []
  return clusterActions.flatMap(([label, page, names]) =>
    clusters
      .map(
        ({ id, name }): Command => ({
          id: `${id}-${label}`,
          label: label.replace('%', name),
          hint: 'Cluster',
          icon: 'cluster',
          names: [...names],
          link: { to: `/o/$org/clusters/$id${page}`, params: { org, id } },
        }),
      )
      .filter((command) => matchRank(command, text) !== null)
      .slice(0, mostServices),
  )
}
