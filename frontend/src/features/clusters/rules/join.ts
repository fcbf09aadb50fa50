/** The texts for a cluster that has not joined yet. */

import type { Join, VerdictName } from '../../../api/types'
import { clusterTexts } from './texts'

export interface JoinState {
  verdict: VerdictName
  title: string
  detail: string
  /** Whether the command is still valid. */
  isOpen: boolean
}

const sentence = (text: string) => `${text.charAt(0).toUpperCase()}${text.slice(1)}`

export function joinState(join: Join, now: number): JoinState {
  if (join.state === 'joined')
    return { verdict: 'progressing', title: 'Cluster found', detail: 'It is being connected.', isOpen: false }
  if (join.state === 'cancelled')
    return { verdict: 'suspended', title: 'The command was cancelled', detail: 'Get a new one.', isOpen: false }
  if (join.state === 'expired' || Date.parse(join.expires_at) <= now)
    return {
      verdict: 'suspended',
      title: clusterTexts.commandExpired,
      detail: 'Nobody ran it within 30 minutes. Get a new one.',
      isOpen: false,
    }
  if (join.refusal)
    return {
      verdict: 'failed',
      title: join.refusal.title,
      detail:
        `${join.kubectl_context && `Context ${join.kubectl_context}: `}` +
        `${sentence(join.refusal.detail)} Then run the command again: it is still valid.`,
      isOpen: true,
    }
  return {
    verdict: 'progressing',
    title: clusterTexts.waiting,
    detail: join.kubectl_context
      ? `${join.kubectl_context} has responded. Its account is being created.`
      : 'This page continues automatically once the command runs.',
    isOpen: true,
  }
}
