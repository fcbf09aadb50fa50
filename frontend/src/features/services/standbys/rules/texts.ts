import type { Standby } from '../../../../api/types'

export const named = ({ name, cluster }: Standby['primary']): string => `${name} on ${cluster}`

export const standbyStates = {
  starting: ['progressing', 'Starting'],
  following: ['healthy', 'Following'],
  behind: ['degraded', 'Behind'],
  unknown: ['unknown', 'Lag unknown'],
  promoting: ['progressing', 'Takeover begun'],
  promoted: ['healthy', 'Has taken over'],
} as const

export const standbyTexts = {
  purpose: 'A standby on another cluster follows this service, and can take over from it.',
  created: 'It has the same size and passwords, and is read-only until it takes over.',
  planned: 'Writes pause, usually for less than a minute. No acknowledged write is lost.',
  forced: 'What the standby cannot get from the source is lost. If it still runs, both take writes.',
  held: 'The source stays stopped, so that only one of them takes writes.',
  released: 'It starts with the data that it had and takes writes again. They never reach its successor.',
}
