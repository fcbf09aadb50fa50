/** In a service's settings: requesting provider support, the messages, and the access log. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { SupportRequest } from '../../../api/types'
import { Button } from '../../../components/button'
import { SkeletonCard } from '../../../components/states'
import { Moment, TimeAgo } from '../../../components/time'
import { count } from '../../../lib/format'
import { useMayChange } from '../../../lib/session'
import { serviceSupportQuery, useMessage, useSupport } from '../api/support'
import { Conversation } from './conversation'
import { SupportRequestDialog } from './support-request-dialog'

function Views({ request }: { request: SupportRequest }): ReactElement {
  if (request.views.length === 0) return <p className="small dim">Nobody has viewed the service yet.</p>
  return (
    <details>
      <summary className="small">
        {count(request.views.length, 'view')}, the last one <TimeAgo at={request.views[0]?.at ?? request.created_at} />
      </summary>
      <ul className="bound small">
        {request.views.map((view) => (
          <li key={view.at}>
            {view.by} viewed the {view.what} · <Moment at={view.at} />
          </li>
        ))}
      </ul>
    </details>
  )
}

export function SupportCard({ service }: { service: { id: string; name: string; provider: string } }): ReactElement {
  const mayChange = useMayChange()
  const [isOpen, setIsOpen] = useState(false)
  const query = serviceSupportQuery(service.id)
  const { data, isPending } = useQuery(query)
  const newest = data?.[0]
  const { end } = useSupport(service.id)
  const send = useMessage({ id: newest?.id ?? '' }, query.queryKey)
  if (isPending) return <SkeletonCard lines={2} />
  return (
    <section className="card" aria-labelledby="support">
      <header>
        <h2 id="support">Support</h2>
        {mayChange &&
          (newest?.is_open ? (
            <Button small className="end" busy={end.isPending} onClick={() => end.mutate(newest.id)}>
              End
            </Button>
          ) : (
            <Button small className="end" onClick={() => setIsOpen(true)}>
              Ask for support
            </Button>
          ))}
      </header>
      <div className="pad stack">
        {newest ? (
          <>
            <p className="small dim">
              {newest.is_open ? (
                <>
                  {newest.provider_name} can view status{newest.shows_logs && ', logs'} and events until{' '}
                  <Moment at={newest.expires_at} />.
                </>
              ) : (
                `${newest.provider_name} no longer has access to the service.`
              )}
            </p>
            <Conversation request={newest} send={send} />
            <Views request={newest} />
          </>
        ) : (
          <p className="dim">
            Share diagnostics with {service.provider}, who publishes the package, for a limited time.
            {!mayChange && ' Owners and members can ask for support.'}
          </p>
        )}
      </div>
      {isOpen && (
        <SupportRequestDialog
          service={service.id}
          name={service.name}
          provider={service.provider}
          onClose={() => setIsOpen(false)}
        />
      )}
    </section>
  )
}
