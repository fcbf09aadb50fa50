/** What changed in an organization, as its event stream tells it, and which cached answers that makes old. */
import type { QueryKey } from '@tanstack/react-query'

export interface Changes {
  /** It is not known what changed, or it is too much to name. */
  everything: boolean
  services: string[]
  operations: string[]
  stacks: string[]
  clusters: string[]
  alerts: string[]
  /** Services of which their cluster has told something new. */
  events: string[]
  rollouts: string[]
  /** Support requests. */
  support: string[]
  /** New entries of the audit trail: somebody has changed something, such as a member or a channel. */
  audit: string[]
  repositories: string[]
  joins: string[]
  /** Packages of the organization's providers whose installs changed. */
  installs: string[]
  /** Operations within another one whose steps have advanced. */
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

/** The changes an event carries; everything when it cannot be read. */
export function readChanges(data: string): Changes {
  try {
    const body = JSON.parse(data) as Record<string, unknown>
    const lists = Object.keys(allChanged).map((kind) => [kind, listOf(body[kind])])
    return { ...Object.fromEntries(lists), everything: body.everything === true }
  } catch {
    return allChanged
  }
}

/**
 * What each list of an organization shows; other answers below its key are questions, which are never asked by
 * themselves.
 */
const lists: Record<string, Kind[]> = {
  overview: ['services', 'operations', 'stacks', 'clusters', 'alerts'],
  services: ['services', 'stacks'],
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
}
const things: Record<string, Kind> = {
  service: 'services',
  stack: 'stacks',
  cluster: 'clusters',
  operation: 'operations',
  alert: 'alerts',
  join: 'joins',
}
/** What is seen of a thing. Its values are left alone: somebody may be changing them. */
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
  'monitoring',
])

/** Lists below a provider or a service that are read again whichever of their rows changed. */
const parts: Record<string, Kind> = {
  'provider/rollouts': 'rollouts',
  'provider/support': 'support',
  'service/support': 'support',
}

/** What shows more of a thing than its own row tells. */
const also: Record<string, (id: string, changes: Changes) => boolean> = {
  'service/events': (id, { events }) => events.includes(id),
  'service/timeline': (id, { events, alerts }) => events.includes(id) || alerts.length > 0,
  'service/alert-rules': (_, { alerts }) => alerts.length > 0,
  'cluster/monitoring': (_, { operations }) => operations.length > 0,
  'operation/': (id, { steps }) => steps.includes(id),
}

/** What a provider sees of its packages, with every filter. */
const ofProvider: Record<string, Kind[]> = {
  packages: ['installs', 'audit', 'operations'],
  installs: ['installs', 'audit'],
  uploads: ['operations'],
}

/** Whether the answer kept under a key shows something that changed. */
export function isStaleQuery([kind, id, part, ...rest]: QueryKey, org: string, changes: Changes): boolean {
  const anyOf = (kinds: Kind[] = []) => kinds.some((each) => changes.everything || changes[each].length > 0)
  if (kind === 'org') return id === org && anyOf(lists[String(part)])
  if (kind === 'provider' && anyOf(ofProvider[String(part)])) return true
  const place = `${String(kind)}/${String(part ?? '')}`
  const listed = parts[place]
  // What is below a list, such as the look at a service that is shown to its provider, is recorded: it is never asked
  // by itself.
  if (listed) return rest.length === 0 && anyOf([listed])
  if (also[place]?.(String(id), changes)) return true
  const thing = things[String(kind)]
  if (thing === undefined || !seen.has(part as string | undefined)) return false
  return changes.everything || changes[thing].includes(String(id))
}
