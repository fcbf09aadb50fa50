/** Changes from an organization's event stream, and which cached queries they make stale. */
import type { QueryKey } from '@tanstack/react-query'

export interface Changes {
  /** The changes are unknown or too many to list. */
  everything: boolean
  services: string[]
  operations: string[]
  stacks: string[]
  clusters: string[]
  alerts: string[]
  /** Services with new Kubernetes events. */
  events: string[]
  rollouts: string[]
  /** Support requests, management grants and incidents. */
  support: string[]
  /** New audit entries: somebody changed something, such as a member or a channel. */
  audit: string[]
  repositories: string[]
  joins: string[]
  /** Packages of the organization's providers whose installs changed. */
  installs: string[]
  /** Child operations whose steps have advanced. */
  steps: string[]
}

type Kind = Exclude<keyof Changes, 'everything'>

export const allChanged: Changes = {
  everything: true,
  services: [],
  operations: [],
  stacks: [],
  clusters: [],
  alerts: [],
  events: [],
  rollouts: [],
  support: [],
  audit: [],
  repositories: [],
  joins: [],
  installs: [],
  steps: [],
}

const listOf = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter((each): each is string => typeof each === 'string') : []

/** The changes in an event; `everything` if it cannot be parsed. */
export function readChanges(data: string): Changes {
  try {
    const body = JSON.parse(data) as Record<string, unknown>
    const lists = Object.keys(allChanged).map((kind) => [kind, listOf(body[kind])])
    return { ...Object.fromEntries(lists), everything: body.everything === true }
  } catch {
    return allChanged
  }
}

/** The kinds that each organization list depends on; other queries under its key are never refetched automatically. */
const lists: Record<string, Kind[]> = {
  overview: ['services', 'operations', 'stacks', 'clusters', 'alerts'],
  attention: ['services', 'operations', 'stacks', 'clusters', 'alerts', 'audit'],
  services: ['services', 'stacks'],
  projects: ['services', 'operations', 'audit'],
  'project-offers': ['operations', 'audit'],
  sample: ['operations', 'audit'],
  stacks: ['stacks', 'services'],
  clusters: ['clusters', 'services'],
  operations: ['operations'],
  audit: ['audit'],
  alerts: ['alerts', 'audit'],
  mutes: ['alerts', 'audit'],
  channels: ['alerts', 'audit'],
  members: ['audit'],
  invitations: ['audit'],
  repositories: ['repositories', 'audit'],
  volumes: ['operations'],
  verifications: ['operations'],
  backups: ['operations', 'audit'],
  'backup-storage': ['audit'],
}
const things: Record<string, Kind> = {
  service: 'services',
  stack: 'stacks',
  cluster: 'clusters',
  operation: 'operations',
  alert: 'alerts',
  join: 'joins',
}
/** The queries for a resource's observed state. Its values are excluded, since the user may be editing them. */
const seen = new Set([
  undefined,
  'objects',
  'connection',
  'events',
  'timeline',
  'history',
  'options',
  'updates',
  'nodes',
  'consoles',
  'alert-rules',
  'protection',
  'backups',
  'monitoring',
])

/** Lists under a provider or service that are refetched when any of their rows changes. */
const parts: Record<string, Kind> = {
  'provider/rollouts': 'rollouts',
  'provider/support': 'support',
  'service/support': 'support',
}

/** Queries that depend on more than the resource's own row. */
const also: Record<string, (id: string, changes: Changes) => boolean> = {
  'service/events': (id, { events }) => events.includes(id),
  'service/timeline': (id, { events, alerts }) => events.includes(id) || alerts.length > 0,
  'service/alert-rules': (_, { alerts }) => alerts.length > 0,
  'service/copies': (_, { everything, services, operations }) => everything || services.length + operations.length > 0,
  'service/management': (id, { everything, services, support, clusters }) =>
    everything || services.includes(id) || support.length + clusters.length > 0,
  'cluster/monitoring': (_, { operations }) => operations.length > 0,
  'environment/': (_, { everything, services, operations, audit }) =>
    everything || services.length + operations.length + audit.length > 0,
  'environment/previews': (_, { operations, audit }) => operations.length + audit.length > 0,
  'operation/': (id, { steps }) => steps.includes(id),
}

/** A provider's queries, with any filter. */
const ofProvider: Record<string, Kind[]> = {
  packages: ['installs', 'audit', 'operations'],
  installs: ['installs', 'audit'],
  customers: ['installs', 'support'],
  uploads: ['operations'],
  managed: ['installs', 'support'],
  incidents: ['support'],
  trends: ['support'],
}

/** Whether the query cached under a key is affected by the changes. */
export function isStaleQuery([kind, id, part, ...rest]: QueryKey, org: string, changes: Changes): boolean {
  const anyOf = (kinds: Kind[] = []) => kinds.some((each) => changes.everything || changes[each].length > 0)
  if (kind === 'org') return id === org && anyOf(lists[String(part)])
  if (kind === 'provider' && anyOf(ofProvider[String(part)])) return true
  const place = `${String(kind)}/${String(part ?? '')}`
  const listed = parts[place]
  // Queries under a list, such as a provider's view of a shared service, are audited: never refetch them automatically.
  if (listed) return rest.length === 0 && anyOf([listed])
  if (also[place]?.(String(id), changes)) return true
  const thing = things[String(kind)]
  if (thing === undefined || !seen.has(part as string | undefined)) return false
  return changes.everything || changes[thing].includes(String(id))
}
