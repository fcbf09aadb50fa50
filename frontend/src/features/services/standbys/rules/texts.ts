import type { Standby } from '../../../../api/types'

export const named = ({ name, cluster }: Standby['primary']): string => `${name} on ${cluster}`

export const standbyStates = {
  starting: ['progressing', 'Starting'],
  following: ['healthy', 'Replicating'],
  behind: ['degraded', 'Lagging'],
  unknown: ['unknown', 'Lag unknown'],
  promoting: ['progressing', 'Promoting'],
  promoted: ['healthy', 'Promoted'],
} as const

export const standbyTexts = {
  purpose: 'A standby on another cluster replicates this service, and can be promoted to replace it.',
  created: 'It has the same size and passwords, and is read-only until it is promoted.',
  planned: 'Writes pause, usually for less than a minute. No acknowledged write is lost.',
  forced: 'Writes that have not reached the standby are lost. If the source is still running, both accept writes.',
  held: 'The source stays stopped, so that only one of them accepts writes.',
  released: 'It starts with the data that it had and accepts writes again. They are not replicated to the new primary.',
}
