/** The actions of a service, as commands. */
import type { Procedure, Role, ServicePages } from '../../api/types'
import { isActive, operationTitle } from '../../lib/operations'
import type { Command } from './command'
import { type Offer, type ServiceAction, type Subject, serviceActions } from './service-actions'

/** The namespace tells apart the namesakes in a project's environments. */
export const placeHint = ({ name, namespace, cluster, package: { title } }: Subject): string =>
  `${title}${namespace === name ? '' : ` in ${namespace}`} on ${cluster.name}`

export const mayDo = (action: Pick<ServiceAction, 'role'>, role: Role | null): boolean =>
  !action.role || (role !== null && role !== 'viewer' && (role !== 'operator' || action.role === 'operator'))

/** The command of an action; none if the role or the state of the service does not allow it. */
export function actionCommands(org: string, service: Subject, role: Role | null, action: ServiceAction): Command[] {
  const { id, name } = service
  const { label, icon, names, dialog, applies = () => true } = action
  if (!mayDo(action, role) || (action.role && service.state !== 'present') || !applies(service)) return []
  const page = action.pageOf?.(service) ?? action.page
  const hint = action.hint?.(service) ?? placeHint(service)
  return [
    {
      id: `${id}-${label}`,
      label: label.replace('%', name),
      hint,
      icon,
      names,
      link: { to: `/o/$org/services/$id${page}`, params: { org, id }, search: { do: dialog } },
    },
  ]
}

/** What is only known on the service's page. */
interface Offered {
  offers: Record<Offer, boolean>
  procedures?: Procedure[]
  pages?: ServicePages
}

/** All commands of the open service. */
export function serviceCommands(
  org: string,
  service: Subject,
  role: Role | null,
  { offers, procedures = [], pages }: Offered,
): Command[] {
  const { id, name, operation } = service
  const watch: Command[] =
    operation && isActive(operation)
      ? [
          {
            id: `${id}-watch`,
            label: operationTitle({ ...operation, subject: { type: 'service', id, name } }),
            hint: 'Watch or cancel it',
            icon: 'play',
            names: ['watch', 'cancel'],
            link: { to: '/o/$org/operations/$id', params: { org, id: operation.id } },
          },
        ]
      : []
  return [
    ...watch,
    ...(pages && !pages.refusal ? pages.results : []).map(
      (page): Command => ({
        id: `${id}-open-${page.name}`,
        label: `Open ${page.title}`,
        hint: `A web UI of ${name}`,
        icon: 'external',
        names: ['open', 'open page', 'web ui', 'web page'],
        run: () => void window.open(page.open_path, '_blank', 'noopener'),
      }),
    ),
    ...serviceActions
      .filter(({ needs }) => !needs || offers[needs])
      .flatMap((action) => actionCommands(org, service, role, action)),
    ...procedures.map(
      (each): Command => ({
        id: `${id}-run-${each.name}`,
        label: each.title,
        hint: `${name}: ${each.summary}`,
        icon: 'play',
        link: { to: '/o/$org/services/$id', params: { org, id }, search: { run: each.name } },
      }),
    ),
  ]
}
