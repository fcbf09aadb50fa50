/** UI strings for the operation page. */
import { pluralize } from '../../../lib/format'

export const operationTexts = {
  cancelling:
    'It stops at the next safe point. Anything already created stays in the cluster and is listed on this page.',
  soFar: (taken: string, usual?: string) => `${taken} so far${usual ? `, usually about ${usual}` : ''}`,
  neverStarted: 'Did not start',
  queued: 'Queued',
  queuedAt: (place: number) => `Place ${place} in the queue`,
  took: (taken: string) => `took ${taken}`,
  underASecond: 'under 1 s',
  notReached: 'not reached',
  notNeeded: 'not needed',
  stepCancelled: 'cancelled',
  live: 'live',
  clusterMessage: 'Message from the cluster',
  volumes: (volumes: number) => pluralize(volumes, 'volume', 'volumes'),
  workloadReady: (name: string, ready: number, desired: number) => `${name}: ${ready} of ${desired} ready`,
  ready: (ready: number, desired: number) => `${ready} of ${desired} ${pluralize(desired, 'is', 'are')} ready.`,
}
