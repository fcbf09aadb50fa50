/** The tabs of a service, by what its package declares. */
import type { Service } from '../../../api/types'
import { hasDeployments, isApp } from '../../../lib/services'

export const tabPaths = {
  Overview: '',
  Connect: '/connect',
  Access: '/access',
  Runs: '/runs',
  Deployments: '/deployments',
  Versions: '/versions',
  Variables: '/variables',
  Backups: '/backups',
  Activity: '/activity',
  Metrics: '/metrics',
  Logs: '/logs',
  Console: '/console',
  Settings: '/settings',
} as const
export type Tab = keyof typeof tabPaths

/** Apps, jobs and models link to Connect and Activity from other places. */
export const hasOwnPages = (service: Service): boolean =>
  Boolean(isApp(service) || service.is_job || service.has_model_versions)

/** `path` is the open page below the service. It has a tab even if it is usually reached by a link. */
export function tabsOf(service: Service, offers: { connect: boolean; backups: boolean }, path: string): Tab[] {
  const isOpen = (tab: Tab) => path === tabPaths[tab]
  const has: Record<Tab, boolean> = {
    Overview: !service.is_job,
    Connect: offers.connect && (!hasOwnPages(service) || isOpen('Connect')),
    Access: service.state === 'present' && service.has_access,
    Runs: service.is_job || service.has_scheduled_commands,
    Deployments: hasDeployments(service),
    Versions: service.has_model_versions,
    Variables: service.has_variables,
    Backups: offers.backups,
    Activity: !hasOwnPages(service) || isOpen('Activity'),
    Metrics: true,
    Logs: true,
    Console: isOpen('Console'),
    Settings: true,
  }
  return (Object.keys(tabPaths) as Tab[]).filter((tab) => has[tab])
}
