/** Everything that can be done with a service, with the words that people type for it. */
import type { Scaling, Service, ServiceSummary } from '../../api/types'
import type { IconName } from '../../components/icon'
import type { tabPaths } from '../../features/services/rules/tabs'
import type { DialogSearch } from '../../features/services/use-dialog'
import { hasDeployments } from '../../lib/services'

/** List items lack the scaling options and what the package declares; the service's page has them. */
export type Subject = Pick<ServiceSummary, 'id' | 'name' | 'package' | 'state' | 'operation' | 'update' | 'desired'> & {
  cluster: { name: string }
  namespace: string
  scaling?: Scaling[]
  installed?: boolean
  health?: { verdict: string }
} & Partial<Pick<Service, 'has_variables' | 'is_job' | 'has_deployments'>>

/** What only some services can have; the list of services filters by it. */
export type Offer = 'users' | 'standby' | 'domain' | 'variables' | 'models' | 'runs' | 'backups'
type Section = 'plan' | 'availability' | 'updates' | 'networking' | 'configuration' | 'support' | 'danger-zone'

export interface ServiceAction {
  /** `%` is the service's name. */
  label: string
  icon: IconName
  names: string[]
  page: (typeof tabPaths)[keyof typeof tabPaths] | `/settings/${Section}`
  /** The page that a service has in place of `page`. */
  pageOf?: (service: Subject) => ServiceAction['page']
  hint?: (service: Subject) => string
  dialog?: DialogSearch['do']
  needs?: Offer
  /** The least role; without one, viewers may too. */
  role?: 'operator' | 'member'
  applies?: (service: Subject) => boolean
}

const sizesOf = (service: Subject): string[] =>
  service.scaling?.map((part) => `${part.replicas} ${part.title.toLowerCase()}`) ??
  Object.entries(service.desired.replicas).map(([component, replicas]) => `${replicas} ${component}`)

const isInstalled = (service: Subject) => service.state === 'present' && service.installed !== false
const isSuspended = (service: Subject) => service.health?.verdict === 'suspended'

type More = Omit<ServiceAction, 'label' | 'icon' | 'names' | 'page'>
const action = (label: string, icon: IconName, names: string, page: ServiceAction['page'], more?: More) => ({
  label,
  icon,
  names: names.split(', '),
  page,
  ...more,
})
const running = (dialog: More['dialog'], role: More['role']): More => ({ dialog, role, applies: isInstalled })

export const serviceActions: ServiceAction[] = [
  action('Change %', 'edit', 'change, change values, edit', '/settings/configuration', {
    dialog: 'change',
    role: 'member',
  }),
  action('Upgrade %', 'up', 'upgrade, update', '/settings/configuration', {
    dialog: 'change',
    role: 'member',
    applies: ({ update }) => Boolean(update),
  }),
  action('Scale %', 'scale', 'scale, replicas', '/settings/plan', {
    role: 'operator',
    applies: (service) => sizesOf(service).length > 0,
    hint: (service) => sizesOf(service).join(', '),
  }),
  action('Roll back %', 'back', 'roll back, rollback, revert, undo', '/activity', {
    role: 'member',
    pageOf: (service) => (hasDeployments(service) ? '/deployments' : '/activity'),
  }),
  action('Retry %', 'restart', 'retry, apply again', '', { dialog: 'retry', role: 'operator' }),
  action('Restart %', 'restart', 'restart, rolling restart, reboot', '', running('restart', 'operator')),
  action('Probe %', 'check', 'probe, health check', '', running('probe', 'operator')),
  action('Run the chart tests of %', 'check', 'test, chart tests', '', running('test', 'operator')),
  action('Suspend %', 'pause', 'suspend, stop, pause', '', {
    ...running('suspend', 'operator'),
    applies: (service) => isInstalled(service) && !isSuspended(service),
  }),
  action('Resume %', 'play', 'resume, start', '', { ...running('resume', 'operator'), applies: isSuspended }),
  action('Move % to another cluster', 'cluster', 'move, migrate', '/settings/availability', running('move', 'member')),
  action('Create a standby of %', 'copy', 'standby, read replica, disaster recovery', '/settings/availability', {
    ...running('standby', 'member'),
    needs: 'standby',
  }),
  action('Rotate the passwords of %', 'key', 'rotate, rotation, password, change password, leak', '/access', {
    role: 'member',
    needs: 'users',
  }),
  action('Restore % from a backup', 'shield', 'restore, recover, point in time, fork, clone', '/backups', {
    role: 'member',
    needs: 'backups',
  }),
  action(
    'Expose % on a domain',
    'external',
    'domain, custom domain, expose, ingress, share, url, https',
    '/settings/networking',
    {
      ...running('share', 'member'),
      needs: 'domain',
    },
  ),
  action('Label %', 'tag', 'label, tag', '', { dialog: 'label', role: 'member' }),
  action('Mute alerts of %', 'bell', 'mute, mute alerts, silence', '', { dialog: 'mute', role: 'operator' }),
  action('Uninstall %', 'trash', 'uninstall, delete, remove', '', { dialog: 'uninstall', role: 'member' }),
  action('Connect to %', 'key', 'connect, credentials, password, address, connection string', '/connect'),
  action('Users of %', 'key', 'users, create user, databases, topics, buckets', '/access', { needs: 'users' }),
  action('Variables of %', 'edit', 'variables, env, environment variables, secrets', '/variables', {
    needs: 'variables',
  }),
  action('Deployments of %', 'clock', 'deployments, deploy, builds', '/deployments', { needs: 'variables' }),
  action('Runs of %', 'play', 'runs, run now, cron', '/runs', { needs: 'runs' }),
  action(
    'Versions of %',
    'box',
    'model versions, approve, promote, promotion rules, canary, drift, ' +
      'sign-off, sign off, go live, go-live rules, make live',
    '/versions',
    {
      needs: 'models',
    },
  ),
  action('Backups of %', 'shield', 'backups, back up, test restore, retention, drill, run drill, dump', '/backups', {
    needs: 'backups',
  }),
  action('Logs of %', 'eye', 'logs', '/logs'),
  action('Metrics of %', 'meter', 'metrics, queries, slow queries, locks', '/metrics'),
  action('Console of %', 'terminal', 'console, shell, terminal, exec', '/console'),
  action('Activity of %', 'clock', 'activity, timeline, events, history, revisions', '/activity'),
  action('Settings of %', 'settings', 'settings', '/settings'),
  action('Size and scaling of %', 'scale', 'plan, resize, disk, cpu, memory, autoscaling, schedule', '/settings/plan'),
  action(
    'Availability of %',
    'shield',
    'failover, high availability, promote, promote standby, copies, healing, repair, drift, scheduled maintenance, ' +
      'take over, takeover, differences, upkeep',
    '/settings/availability',
  ),
  action('Updates of %', 'up', 'updates, major upgrade, maintenance window, release channel', '/settings/updates'),
  action('Networking of %', 'link', 'networking, tls, certificate, public access, firewall', '/settings/networking'),
  action('All values of %', 'edit', 'values, configuration, advanced', '/settings/configuration'),
  action('Export %', 'down-load', 'export, terraform, argo cd, flux', '', running('export', undefined)),
  action('Ask for support with %', 'help', 'support, managed by the provider, incidents', '/settings/support'),
  action('Deletion protection of %', 'shield', 'deletion protection', '/settings/danger-zone'),
]

const fillers = new Set(['a', 'an', 'the', 'my', 'of', 'to', 'for', 'from', 'create', 'add', 'set', 'service'])
const shortestPrefix = 3
const mostActions = 4

/**
 * The actions that a query names, each with the rest of the query: "move orders" is Move, for services like "orders".
 * Only those that explain the most words are kept.
 */
export function actionsIn(text: string): { action: ServiceAction; rest: string }[] {
  const typed = text.toLowerCase().split(/\s+/).filter(Boolean)
  const means = (word: string, part: string) =>
    word === part || word === `${part}s` || (word.length >= shortestPrefix && part.startsWith(word))
  const found = serviceActions.flatMap((each) =>
    each.names.flatMap((name) => {
      const parts = name.split(' ')
      if (!parts.every((part) => typed.some((word) => means(word, part)))) return []
      const rest = typed.filter((word) => !fillers.has(word) && !parts.some((part) => means(word, part)))
      return [{ action: each, rest }]
    }),
  )
  const least = Math.min(...found.map(({ rest }) => rest.length))
  const best = new Map(found.filter(({ rest }) => rest.length === least).map(({ action, rest }) => [action, rest]))
  return [...best].slice(0, mostActions).map(([action, rest]) => ({ action, rest: rest.join(' ') }))
}
