import type { Operation } from '../../../api/types'

/** What an operation is about. An adoption has no service at first, and is about the one that it has made. */
export function subjectOf({ kind, subject, result }: Operation): Operation['subject'] {
  const made = kind === 'adopt' ? (result as { service?: string } | null)?.service : undefined
  return made ? { ...subject, type: 'service', id: made } : subject
}
