/** Converts the form for sharing a service under a domain to an API request. */

import type { DomainRequest, ServiceDomain } from '../../../api/types'
import { serviceTexts } from './texts'

export const noCertificate = ''
export const ownSecret = 'secret'

export interface SharingDraft {
  host: string
  /** Empty, "secret", or an issuer as "kind/name". */
  certificate: string
  secret: string
  /** The Gateway that routes the domain, as "namespace/name"; empty for an Ingress. */
  gateway: string
}

/** The form values for the current sharing settings. */
export function sharingDraft(domain: ServiceDomain): SharingDraft {
  const issuer = domain.issuer ? `${domain.issuer_kind}/${domain.issuer}` : ''
  const certificate = issuer || (domain.tls_secret ? ownSecret : '')
  return { host: domain.host, certificate, secret: domain.tls_secret, gateway: domain.gateway }
}

/** Extracts the domain from the input, which may be a full URL. */
export const hostOf = (typed: string): string =>
  typed
    .trim()
    .toLowerCase()
    .replace(/^https?:\/\//, '')
    .replace(/\/$/, '')

const label = '[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?'
const domainName = new RegExp(`^(?=.*[a-z])${label}(\\.${label})*$`)

/** Errors by field; empty if the form is valid. */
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
