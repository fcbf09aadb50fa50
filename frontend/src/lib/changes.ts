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
}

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
}

const listOf = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter((each): each is string => typeof each === 'string') : []

/** The changes an event carries; everything when it cannot be read. */
export function readChanges(data: string): Changes {
  try {
    const body = JSON.parse(data) as Record<string, unknown>
    return {
      everything: body.everything === true,
      services: listOf(body.services),
      operations: listOf(body.operations),
      stacks: listOf(body.stacks),
      clusters: listOf(body.clusters),
      alerts: listOf(body.alerts),
      events: listOf(body.events),
      rollouts: listOf(body.rollouts),
      support: listOf(body.support),
    }
  } catch {
    return allChanged
  }
}

type Kind = Exclude<keyof Changes, 'everything'>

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
  audit: ['operations', 'clusters'],
  alerts: ['alerts'],
  mutes: ['alerts'],
  channels: ['alerts'],
}
const things: Record<string, Kind> = {
  service: 'services',
  stack: 'stacks',
  cluster: 'clusters',
  operation: 'operations',
  alert: 'alerts',
}
/** What is seen of a thing. Its values are left alone: somebody may be changing them. */
const seen = new Set([undefined, 'objects', 'connection', 'events', 'timeline', 'history', 'options', 'updates'])

/** Lists below a provider or a service that are read again whichever of their rows changed. */
const parts: Record<string, Kind> = {
  'provider/rollouts': 'rollouts',
  'provider/support': 'support',
  'service/support': 'support',
}

/** What shows more of a service than its own row tells. */
const also: Record<string, (id: string, changes: Changes) => boolean> = {
  events: (id, { events }) => events.includes(id),
  timeline: (id, { events, alerts }) => events.includes(id) || alerts.length > 0,
}

/** Whether the answer kept under a key shows something that changed. */
export function isOld([kind, id, part, ...rest]: QueryKey, org: string, changes: Changes): boolean {
  if (kind === 'org')
    return id === org && (lists[String(part)] ?? []).some((each) => changes.everything || changes[each].length > 0)
  const listed = parts[`${String(kind)}/${String(part)}`]
  // What is below a list, such as the look at a service that is shown to its provider, is recorded: it is never asked
  // by itself.
  if (listed) return rest.length === 0 && (changes.everything || changes[listed].length > 0)
  const thing = things[String(kind)]
  return (
    thing !== undefined &&
    seen.has(part as string | undefined) &&
    (changes.everything || changes[thing].includes(String(id)) || also[String(part)]?.(String(id), changes) === true)
  )
}
