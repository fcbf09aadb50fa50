/** One share with its terms, and what its host or its guest can do. */
import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { api } from '../../../api/client'
import type { ClusterShare } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { OwnersOnly } from '../../../components/owners-only'
import { QuotaMeters } from '../../../components/quota-left'
import { count, sizeText } from '../../../lib/format'
import { operationTitle } from '../../../lib/operations'
import { useShareOperation } from '../api/share-operation'
import { ShareTermsDialog } from './share-terms-dialog'

export function ShareCard({ org, share }: { org: string; share: ClusterShare }): ReactElement {
  const { namespace, operation, state } = share
  const [dialog, setDialog] = useState<'terms' | 'accept' | 'end'>()
  const [name, setName] = useState(share.cluster)
  const close = () => setDialog(undefined)
  const path = { org, id: share.id }
  const accept = useShareOperation(org, () =>
    api.post('/organizations/{org}/shares/{id}/accept/', { path, body: { name } }),
  )
  const end = useShareOperation(org, () =>
    api.post('/organizations/{org}/shares/{id}/end/', { path, body: { confirm: namespace } }),
  )
  const isHost = share.host === org
  const otherSide = isHost ? `for ${share.guest ?? 'a deleted organization'}` : `from ${share.host}`
  const title = `${share.cluster}/${namespace} ${otherSide}`
  const accepting = state === 'accepted' ? 'Renew credential' : 'Accept'
  const ending = share.registration ? 'End share' : isHost ? 'Withdraw' : 'Decline'
  return (
    <section className="card" aria-label={title}>
      <header>
        <h2 className="break">{title}</h2>
        <span className="tag">{state}</span>
      </header>
      <div className="pad stack">
        {operation && operation.state !== 'succeeded' && (
          <Link to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
            {operationTitle(operation)}
          </Link>
        )}
        <QuotaMeters usage={share.usage} />
        <dl className="kv">
          <dt>Ephemeral storage</dt>
          <dd>{sizeText(share.quota.scratch)} for each container</dd>
          <dt>Packages</dt>
          <dd>{share.packages.join(', ') || 'all'}</dd>
          <dt>Domain</dt>
          <dd>{share.domain || 'no ingresses'}</dd>
          <dt>Egress</dt>
          <dd>{['the internet', ...share.networks].join(', ')}</dd>
          <dt>Pod Security</dt>
          <dd>{share.pod_security}</dd>
        </dl>
        <OwnersOnly>
          <div className="row">
            {share.guest === org && (state === 'offered' || state === 'accepted') && (
              <Button onClick={() => setDialog('accept')}>{accepting}</Button>
            )}
            {isHost && state !== 'ending' && <Button onClick={() => setDialog('terms')}>Change terms</Button>}
            <Button variant="danger" onClick={() => setDialog('end')}>
              {ending}
            </Button>
          </div>
        </OwnersOnly>
      </div>
      {dialog === 'terms' && <ShareTermsDialog org={org} share={share} onClose={close} />}
      <ConfirmDialog
        title={title}
        opened={dialog === 'accept'}
        onClose={close}
        verb={accepting}
        busy={accept.isPending}
        problem={accept.error}
        onConfirm={() => accept.mutate()}
      >
        <div className="stack">
          <p>
            Anywhere gets a credential for this namespace only. Whoever administers the cluster for {share.host} can
            read and delete what you keep there.
          </p>
          {state === 'offered' && (
            <Field label="Your name for the cluster" value={name} onChange={({ target }) => setName(target.value)} />
          )}
        </div>
      </ConfirmDialog>
      <ConfirmDialog
        title={title}
        opened={dialog === 'end'}
        onClose={close}
        verb={ending}
        danger
        typeName={share.registration ? namespace : undefined}
        busy={end.isPending}
        problem={end.error}
        onConfirm={() => end.mutate()}
      >
        {share.registration
          ? `The namespace is permanently deleted, with ${count(share.usage.services.used, 'service')} and all data.`
          : 'The offer and its empty namespace are deleted.'}
      </ConfirmDialog>
    </section>
  )
}
