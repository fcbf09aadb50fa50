import type { Operation } from '../../../api/types'

/** An operation's subject. That of an adoption or a move becomes the service that it creates. */
export function subjectOf({ kind, subject, result }: Operation): Operation['subject'] {
  const { service, services } = (result ?? {}) as { service?: string; services?: Record<string, string> }
  const made = kind === 'adopt' ? service : kind === 'move' ? services?.[subject.id ?? ''] : undefined
  return made ? { ...subject, type: 'service', id: made } : subject
}
