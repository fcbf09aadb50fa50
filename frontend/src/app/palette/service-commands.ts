/** All service actions, as commands. */
import type { Procedure, Role, Scaling, Service, ServicePages, ServiceSummary } from '../../api/types'
import { isActive, operationTitle } from '../../lib/operations'
import { hasDeployments, historyPage } from '../../lib/services'
import type { Command } from './command'

/** List items lack the scaling options; the service's page has them. */
type Subject = Pick<ServiceSummary, 'id' | 'name' | 'package' | 'state' | 'operation' | 'update' | 'desired'> & {
  cluster: { name: string }
  scaling?: Scaling[]
  installed?: boolean
  health?: { verdict: string }
} & Partial<Pick<Service, 'has_variables' | 'is_job' | 'has_deployments'>>

/** Package-specific actions; only known on the service's page. */
interface Offered {
  procedures?: Procedure[]
  pages?: ServicePages
  canShare?: boolean
  hasBackups?: boolean
}

const FOR_OPERATORS = /^-(scale|retry|restart|resume|suspend|mute|run-.+)$/

export function serviceCommands(
  org: string,
  service: Subject,
  role: Role | null,
  { procedures = [], pages, canShare = false, hasBackups = false }: Offered = {},
): Command[] {
  const { id, name } = service
  const sizes =
    service.scaling?.map((part) => `${part.replicas} ${part.title.toLowerCase()}`) ??
    Object.entries(service.desired.replicas).map(([component, replicas]) => `${replicas} ${component}`)
  const params = { org, id }
  const at = `${service.package.title} on ${service.cluster.name}`
  const one = (
    key: string,
    label: string,
    icon: Command['icon'],
    names: string[],
    link: Command['link'],
    hint = at,
  ): Command => ({ id: `${id}-${key}`, label, hint, icon, names, link })
  const views = [
    one(
      'connect',
      `Connect to ${name}`,
      'key',
      ['connect', 'credentials', 'password', 'address'],
      { to: '/o/$org/services/$id/connect', params },
      'Addresses and credentials',
    ),
    ...('has_access' in service && service.has_access
      ? [
          one('access', `Users of ${name}`, 'key', ['users', 'databases', 'rotate', 'topics', 'buckets'], {
            to: '/o/$org/services/$id/access',
            params,
          }),
        ]
      : []),
    ...(service.has_variables
      ? [
          one('variables', `Variables of ${name}`, 'edit', ['variables', 'env', 'environment', 'secrets'], {
            to: '/o/$org/services/$id/variables',
            params,
          }),
        ]
      : []),
    ...(hasDeployments(service)
      ? [
          one('deployments', `Deployments of ${name}`, 'clock', ['deployments', 'builds'], {
            to: '/o/$org/services/$id/deployments',
            params,
          }),
        ]
      : []),
    one('logs', `Logs of ${name}`, 'eye', ['logs'], { to: '/o/$org/services/$id/logs', params }),
    one('metrics', `Metrics of ${name}`, 'meter', ['metrics', 'usage'], { to: '/o/$org/services/$id/metrics', params }),
    one('console', `Console of ${name}`, 'terminal', ['console', 'shell'], {
      to: '/o/$org/services/$id/console',
      params,
    }),
    one('activity', `Activity of ${name}`, 'clock', ['activity', 'timeline', 'events', 'history', 'revisions'], {
      to: '/o/$org/services/$id/activity',
      params,
    }),
    one('settings', `Settings of ${name}`, 'edit', ['settings'], { to: '/o/$org/services/$id/settings', params }),
    one('configuration', `Configuration of ${name}`, 'edit', ['configuration', 'values'], {
      to: '/o/$org/services/$id/settings/configuration',
      params,
    }),
    ...(hasBackups
      ? [
          one('backups', `Backups of ${name}`, 'shield', ['backups', 'back up', 'restore'], {
            to: '/o/$org/services/$id/backups',
            params,
          }),
        ]
      : []),
  ]
  const isInstalled = service.state === 'present' && service.installed !== false
  if (isInstalled)
    views.push(
      one(
        'export',
        `Export ${name}`,
        'down-load',
        ['export'],
        { to: '/o/$org/services/$id', params, search: { do: 'export' } },
        'For Helm, Argo CD, Flux or Terraform',
      ),
    )
  const opens = (pages && !pages.refusal ? pages.results : []).map(
    (page): Command => ({
      ...one(`open-${page.name}`, `Open ${page.title}`, 'external', ['open', 'open page'], undefined),
      hint: `A web page of ${name}`,
      run: () => void window.open(page.open_path, '_blank', 'noopener'),
    }),
  )
  views.unshift(...opens)
  const { operation } = service
  if (isActive(operation) && operation)
    views.unshift(
      one(
        'watch',
        operationTitle({ ...operation, subject: { type: 'service', id, name } }),
        'play',
        ['watch', 'cancel'],
        { to: '/o/$org/operations/$id', params: { org, id: operation.id } },
        'Watch or cancel it',
      ),
    )
  if (!role || role === 'viewer' || service.state !== 'present') return views
  const acts = [
    one(
      'change',
      `Change ${name}`,
      'edit',
      ['change', 'change values', 'change plan'],
      { to: '/o/$org/services/$id/settings/configuration', params, search: { do: 'change' } },
      'Its values or plan',
    ),
    ...(service.update
      ? [
          one('upgrade', `Upgrade ${name} to ${service.update.version}`, 'up', ['upgrade', 'update'], {
            to: '/o/$org/services/$id/settings/configuration',
            params,
            search: { do: 'change' },
          }),
        ]
      : []),
    ...(sizes.length > 0
      ? [
          one(
            'scale',
            `Scale ${name}`,
            'scale',
            ['scale', 'replicas'],
            { to: '/o/$org/services/$id/settings/plan', params },
            sizes.join(', '),
          ),
        ]
      : []),
    one(
      'rollback',
      `Roll back ${name}`,
      'restart',
      ['roll back', 'rollback'],
      { to: historyPage(service), params },
      'Choose a revision',
    ),
    one(
      'retry',
      `Retry ${name}`,
      'restart',
      ['retry', 'apply again'],
      { to: '/o/$org/services/$id', params, search: { do: 'retry' } },
      'Apply the same version, plan and values again',
    ),
    ...(isInstalled
      ? [
          one(
            'restart',
            `Restart ${name}`,
            'restart',
            ['restart', 'rolling restart'],
            { to: '/o/$org/services/$id', params, search: { do: 'restart' } },
            'Replace its pods in a rolling restart',
          ),
          one(
            'probe',
            `Probe ${name}`,
            'check',
            ['probe'],
            { to: '/o/$org/services/$id', params, search: { do: 'probe' } },
            'Ask it as a client would',
          ),
          service.health?.verdict === 'suspended'
            ? one('resume', `Resume ${name}`, 'play', ['resume'], {
                to: '/o/$org/services/$id',
                params,
                search: { do: 'resume' },
              })
            : one('suspend', `Suspend ${name}`, 'pause', ['suspend'], {
                to: '/o/$org/services/$id',
                params,
                search: { do: 'suspend' },
              }),
        ]
      : []),
    ...(canShare
      ? [
          one(
            'share',
            `Share ${name}`,
            'external',
            ['share', 'share the address', 'domain'],
            { to: '/o/$org/services/$id', params, search: { do: 'share' } },
            'On a custom domain',
          ),
        ]
      : []),
    ...procedures.map((each) =>
      one(
        `run-${each.name}`,
        each.title,
        'play',
        [each.title],
        { to: '/o/$org/services/$id', params, search: { run: each.name } },
        `${name}: ${each.summary}`,
      ),
    ),
    one('label', `Label ${name}`, 'tag', ['label', 'tag', 'team'], {
      to: '/o/$org/services/$id',
      params,
      search: { do: 'label' },
    }),
    one('mute', `Mute alerts of ${name}`, 'bell', ['mute', 'mute alerts'], {
      to: '/o/$org/services/$id',
      params,
      search: { do: 'mute' },
    }),
    one('uninstall', `Uninstall ${name}`, 'trash', ['uninstall', 'delete', 'remove'], {
      to: '/o/$org/services/$id',
      params,
      search: { do: 'uninstall' },
    }),
  ]
  const allowed = acts.filter((act) => role !== 'operator' || FOR_OPERATORS.test(act.id.slice(id.length)))
  return [...allowed, ...views]
}
