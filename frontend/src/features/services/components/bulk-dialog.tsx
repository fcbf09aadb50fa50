/** One confirmation for a bulk action, listing each service, followed by the result for each. */

import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { ServiceSummary } from '../../../api/types'
import { Button } from '../../../components/button'
import { Dialog } from '../../../components/dialog'
import { VerdictIcon } from '../../../components/icon'
import { RemovalList } from '../../../components/removal-list'
import { count } from '../../../lib/format'
import { type Outcome, useBulkAction } from '../api/bulk-action'
import { type BulkVerb, bulkTitle, skipReason } from '../rules/bulk'
import { serviceTexts } from '../rules/texts'

const effects: Record<BulkVerb, string> = {
  retry: 'The current version, plan and values of each service are applied again.',
  uninstall: 'They stop serving immediately, and clients lose their connection. Their volumes are retained.',
}

function Result({ outcome, org }: { outcome: Outcome; org: string }): ReactElement {
  if ('problem' in outcome)
    return (
      <span className="small danger-text break">
        <VerdictIcon verdict="failed" label="Refused" /> {outcome.problem.title}. {outcome.problem.detail}
      </span>
    )
  return (
    <span className="small">
      <VerdictIcon verdict="progressing" label="Started" />{' '}
      <Link to="/o/$org/operations/$id" params={{ org, id: outcome.operation }}>
        View operation
      </Link>
    </span>
  )
}

/** Exactly what is deleted and kept for one service; fetched when expanded. */
function UninstallScope({ id, name }: { id: string; name: string }): ReactElement {
  const [open, setOpen] = useState(false)
  return (
    <details className="small goes" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        What will be deleted<span className="vh"> with {name}</span>
      </summary>
      {open && <RemovalList noun="services" id={id} deleteData={false} />}
    </details>
  )
}

export function BulkDialog({
  verb,
  services,
  org,
  onClose,
}: {
  verb: BulkVerb
  services: ServiceSummary[]
  org: string
  onClose: (begun: string[]) => void
}): ReactElement {
  const { outcomes, busy, run } = useBulkAction(verb)
  const taking = services.filter((service) => skipReason(verb, service) === null)
  const title = bulkTitle(verb, services)
  const done = outcomes.size > 0 && !busy
  const refused = [...outcomes.values()].filter((outcome) => 'problem' in outcome).length
  const close = () => {
    if (!busy) onClose([...outcomes].flatMap(([id, outcome]) => ('operation' in outcome ? [id] : [])))
  }
  return (
    <Dialog
      title={`${title}?`}
      opened
      onClose={close}
      footer={
        done ? (
          <>
            <span className="grow small dim" role="status">
              {serviceTexts.started(outcomes.size - refused, refused)}
            </span>
            <Button onClick={close}>Done</Button>
          </>
        ) : (
          <>
            <Button onClick={close} disabled={busy}>
              Cancel
            </Button>
            <Button
              variant={verb === 'uninstall' ? 'danger' : 'main'}
              busy={busy}
              disabled={taking.length === 0}
              onClick={() => void run(taking)}
            >
              {title}
            </Button>
          </>
        )
      }
    >
      <p>{effects[verb]}</p>
      <ul className="chosen" aria-label={count(services.length, 'service')}>
        {services.map((service) => {
          const outcome = outcomes.get(service.id)
          const why = skipReason(verb, service)
          return (
            <li key={service.id}>
              <span className="grow break">
                <b>{service.name}</b>{' '}
                <span className="small dim">
                  {service.package.title} on {service.cluster.name}, namespace {service.namespace}
                </span>
              </span>
              {verb === 'uninstall' && !outcome && !why && <UninstallScope id={service.id} name={service.name} />}
              {outcome ? (
                <Result outcome={outcome} org={org} />
              ) : (
                why && <span className="small dim">{serviceTexts.skipped(why)}</span>
              )}
            </li>
          )
        })}
      </ul>
      {verb === 'uninstall' && !done && (
        <p className="small dim">To delete the data of a service, uninstall it from its own page.</p>
      )}
    </Dialog>
  )
}
