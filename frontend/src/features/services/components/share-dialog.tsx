/** Shares a service under a domain: prompts for it, shows the plan, then applies the change. */

import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import type { DomainRequest, Gateways, Service, ServiceDomain } from '../../../api/types'
import { Button } from '../../../components/button'
import { Dialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { connectionQuery } from '../api/get-connection'
import { gatewaysQuery } from '../api/get-gateways'
import { issuersQuery } from '../api/get-issuers'
import {
  domainRequest,
  noCertificate,
  ownSecret,
  type SharingDraft,
  sharingDraft,
  sharingErrors,
} from '../rules/sharing'
import { serviceTexts } from '../rules/texts'
import { ChangeDialog } from './change-dialog'
import { DnsRecords } from './dns-records'

function Certificate({
  service,
  draft,
  errors,
  onChange,
}: {
  service: string
  draft: SharingDraft
  errors?: string[]
  onChange: (draft: SharingDraft) => void
}): ReactElement {
  const id = useId()
  const { data, isPending } = useQuery(issuersQuery(service))
  const issuers = (data?.results ?? []).map((one) => ({ value: `${one.kind}/${one.name}`, name: one.name }))
  const chosen = draft.certificate
  const isUnknown = chosen !== noCertificate && chosen !== ownSecret && !issuers.some((one) => one.value === chosen)
  const help = isPending
    ? 'Loading cert-manager issuers…'
    : issuers.length === 0
      ? 'With cert-manager and an issuer in the cluster, certificates are issued automatically.'
      : 'cert-manager issues the certificate and renews it.'
  return (
    <>
      <div className="field">
        <label htmlFor={id}>Certificate</label>
        <select
          className="in"
          id={id}
          aria-describedby={`${id}-help`}
          value={chosen}
          onChange={(event) => onChange({ ...draft, certificate: event.target.value })}
        >
          <option value={noCertificate}>None: unencrypted HTTP</option>
          {isUnknown && <option value={chosen}>Issued by {chosen.split('/').slice(1).join('/')}</option>}
          {issuers.map((one) => (
            <option key={one.value} value={one.value}>
              Issued by {one.name}
            </option>
          ))}
          <option value={ownSecret}>In a TLS Secret of the namespace</option>
        </select>
        <span className="help" id={`${id}-help`}>
          {help}
        </span>
      </div>
      {chosen === ownSecret && (
        <Field
          label="TLS Secret"
          value={draft.secret}
          onChange={(event) => onChange({ ...draft, secret: event.target.value })}
          errors={errors}
          help="The Secret’s name. It must have the keys tls.crt and tls.key."
        />
      )}
    </>
  )
}

/** Selects the Gateway that routes the domain, or an Ingress; no choice if the cluster has no Gateway. */
function RouteChoice({
  gateways,
  draft,
  onChange,
}: {
  gateways: Gateways['results']
  draft: SharingDraft
  onChange: (draft: SharingDraft) => void
}): ReactElement | null {
  const id = useId()
  const chosen = gateways.find((one) => one.name === draft.gateway)
  if (gateways.length === 0 && !draft.gateway) return null
  const hosts = chosen?.hosts.length ? `${serviceTexts.gatewayHosts(chosen.hosts)} ` : ''
  const help = draft.gateway
    ? hosts + (chosen && !chosen.is_encrypted ? 'It also accepts unencrypted HTTP.' : serviceTexts.gatewayCertificate)
    : 'The ingress controller of the cluster.'
  return (
    <div className="field">
      <label htmlFor={id}>Expose via</label>
      <select
        className="in"
        id={id}
        aria-describedby={`${id}-help`}
        value={draft.gateway}
        onChange={(event) => onChange({ ...draft, gateway: event.target.value })}
      >
        <option value="">An Ingress</option>
        {draft.gateway && !chosen && <option value={draft.gateway}>The Gateway {draft.gateway}</option>}
        {gateways.map((one) => (
          <option key={one.name} value={one.name}>
            The Gateway {one.name}
          </option>
        ))}
      </select>
      <span className="help" id={`${id}-help`}>
        {help}
      </span>
    </div>
  )
}

function ShareForm({
  service,
  domain,
  onAsk,
  onClose,
}: {
  service: Service
  domain: ServiceDomain
  onAsk: (requested: DomainRequest | null) => void
  onClose: () => void
}): ReactElement {
  const { data: gateways } = useQuery(gatewaysQuery(service.id))
  const [typed, setDraft] = useState<SharingDraft>()
  const draft = typed ?? { ...sharingDraft(domain), ...(domain.host ? {} : { gateway: gateways?.preferred ?? '' }) }
  const [submitted, setSubmitted] = useState(false)
  const errors = sharingErrors(draft)
  const submit = (event: FormEvent) => {
    event.preventDefault()
    setSubmitted(true)
    if (Object.keys(errors).length === 0) onAsk(domainRequest(draft))
  }
  return (
    <Dialog title={`Expose ${service.name} on a domain`} opened onClose={onClose} size="36rem">
      <form className="stack" onSubmit={submit} noValidate>
        <p className="dim">
          Anyone who can reach the domain can open the service. Its own authentication is unchanged.
        </p>
        <Field
          label="Domain"
          value={draft.host}
          onChange={(event) => setDraft({ ...draft, host: event.target.value })}
          placeholder="notes.example.org"
          autoCapitalize="none"
          spellCheck={false}
          errors={submitted ? errors.host : undefined}
          help="A domain that you can create a DNS record for."
        />
        <RouteChoice gateways={gateways?.results ?? []} draft={draft} onChange={setDraft} />
        {!draft.gateway && (
          <Certificate
            service={service.id}
            draft={draft}
            errors={submitted ? errors.secret : undefined}
            onChange={setDraft}
          />
        )}
        {domain.host && <DnsRecords domain={domain} />}
        <footer className="aw-modal-foot">
          {domain.host && <Button onClick={() => onAsk(null)}>Stop exposing</Button>}
          <Button onClick={onClose}>Cancel</Button>
          <Button type="submit" variant="main">
            Continue
          </Button>
        </footer>
      </form>
    </Dialog>
  )
}

export function ShareDialog({
  service,
  org,
  onClose,
}: {
  service: Service
  org: string
  onClose: () => void
}): ReactElement | null {
  const { data } = useQuery(connectionQuery(service.id))
  const [requested, setRequested] = useState<DomainRequest | null>()
  if (!data?.domain) return null
  const request = requested === undefined ? null : { domain: requested, merge: true }
  return (
    <>
      {!request && <ShareForm service={service} domain={data.domain} onAsk={setRequested} onClose={onClose} />}
      <ChangeDialog
        service={service}
        org={org}
        title={requested ? `Expose ${service.name} at ${requested.host}` : `Stop exposing ${service.name}`}
        verb={requested ? 'Expose' : 'Stop exposing'}
        request={request}
        isEditing
        onClose={onClose}
      />
    </>
  )
}
