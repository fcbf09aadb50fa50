/** What a person types to share a service under a domain, as the API takes it. */

import type { DomainRequest, ServiceDomain } from '../../../api/types'
import { serviceTexts } from './texts'

export const noCertificate = ''
export const ownSecret = 'secret'

export interface SharingDraft {
  host: string
  /** Nothing, "secret", or an issuer as "kind/name". */
  certificate: string
  secret: string
  /** The Gateway that leads the domain here, as "namespace/name"; nothing: an Ingress. */
  gateway: string
}

/** The form as the service is shared now. */
export function sharingDraft(domain: ServiceDomain): SharingDraft {
  const issuer = domain.issuer ? `${domain.issuer_kind}/${domain.issuer}` : ''
  const certificate = issuer || (domain.tls_secret ? ownSecret : '')
  return { host: domain.host, certificate, secret: domain.tls_secret, gateway: domain.gateway }
}

/** The domain of what was typed or pasted, which may be a whole address. */
export const hostOf = (typed: string): string =>
  typed
    .trim()
    .toLowerCase()
    .replace(/^https?:\/\//, '')
    .replace(/\/$/, '')

const label = '[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?'
const domainName = new RegExp(`^(?=.*[a-z])${label}(\\.${label})*$`)

/** Messages by field; none when it can be asked for. */
export function sharingErrors(draft: SharingDraft): { host?: string[]; secret?: string[] } {
  const host = hostOf(draft.host)
  return {
    ...(host.length > 253 || !domainName.test(host) ? { host: [serviceTexts.wrongHost] } : {}),
    ...(!draft.gateway && draft.certificate === ownSecret && !draft.secret.trim()
      ? { secret: ['Enter the name of the Secret.'] }
      : {}),
  }
}

export function domainRequest(draft: SharingDraft): DomainRequest {
  const host = hostOf(draft.host)
  if (draft.gateway) return { host, gateway: draft.gateway }
  if (draft.certificate === ownSecret) return { host, tls_secret: draft.secret.trim() }
  if (!draft.certificate) return { host }
  const [kind, ...name] = draft.certificate.split('/')
  return { host, issuer: name.join('/'), issuer_kind: kind === 'Issuer' ? 'Issuer' : 'ClusterIssuer' }
}
