/** A cluster's reachability, as a label and a summary line. */

import type { Cluster, VerdictName } from '../../../api/types'
import { age, moment } from '../../../lib/format'
import { sharedTexts } from '../../../lib/texts'
import { clusterTexts } from './texts'

export interface ReachabilityView {
  verdict: VerdictName
  word: string
  since: string
}

/** The icon, the label and the start time. */
export function reachabilityView(cluster: Pick<Cluster, 'state' | 'reachability'>, now: number): ReachabilityView {
  const { reachable, since } = cluster.reachability
  if (cluster.state === 'registering') return { verdict: 'progressing', word: clusterTexts.connecting, since: '' }
  if (cluster.state === 'removing') return { verdict: 'progressing', word: 'Being removed', since: '' }
  if (cluster.state === 'failed') return { verdict: 'failed', word: clusterTexts.notConnected, since: '' }
  if (reachable === true)
    return {
      verdict: 'healthy',
      word: clusterTexts.reachable,
      since: since ? sharedTexts.since(moment(since, now)) : '',
    }
  if (reachable === false) {
    const seconds = since ? (now - Date.parse(since)) / 1000 : 0
    return {
      verdict: 'unknown',
      word: clusterTexts.notReachable,
      since: since ? `${sharedTexts.since(moment(since, now))}, ${age(seconds)}` : '',
    }
  }
  return { verdict: 'unknown', word: clusterTexts.notChecked, since: '' }
}

/** How many clusters there are, and how many are reachable. */
export function reachabilitySummary(clusters: Pick<Cluster, 'reachability' | 'state'>[]): string {
  const total = clusters.length
  const answering = clusters.filter((c) => c.state === 'registered' && c.reachability.reachable === true).length
  const silent = clusters.some((c) => c.reachability.reachable === false)
  const first =
    answering === total
      ? clusterTexts.allReachable(total)
      : answering === 0
        ? clusterTexts.noneReachable(total)
        : clusterTexts.someReachable(answering, total)
  return silent ? `${first} ${clusterTexts.whileUnreachable}` : first
}

/** Describes a credential's validity; for an auto-renewed one, that is how long the portal may be down. */
export function credentialLine(credential: Cluster['credential'], now: number): string {
  if (!credential) return 'none yet'
  const parts: string[] = []
  if (credential.renewed_at) parts.push(clusterTexts.renewed(moment(credential.renewed_at, now)))
  if (credential.expires_at) {
    const left = (Date.parse(credential.expires_at) - now) / 1000
    const valid =
      credential.kind === 'service-account' ? clusterTexts.autoRenewed(age(left)) : clusterTexts.validFor(age(left))
    parts.push(left > 0 ? valid : 'expired')
  }
  return parts.join(', ') || clusterTexts.neverExpires
}

/** For its first hour, a cluster's page acts as the last step of connecting it. */
export function isJustConnected(cluster: Pick<Cluster, 'created_at'>, now: number): boolean {
  return now - Date.parse(cluster.created_at) < 3_600_000
}
