import type { Operation } from '../../../api/types'

/** An operation's subject. An adoption has no service at first; its subject is the service that it creates. */
export function subjectOf({ kind, subject, result }: Operation): Operation['subject'] {
  const made = kind === 'adopt' ? (result as { service?: string } | null)?.service : undefined
  return made ? { ...subject, type: 'service', id: made } : subject
}
