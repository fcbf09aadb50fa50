/** An incident for its provider: its services, and the buttons that acknowledge, update and resolve it. */
import { type ReactElement, useId, useState } from 'react'
import type { Incident } from '../../../api/types'
import { Button } from '../../../components/button'
import { Icon, VerdictIcon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { count } from '../../../lib/format'
import { useMayOperate } from '../../../lib/session'
import { useIncidentUpdate } from '../api/incidents'
import { incidentVerdict } from '../rules/management'
import { supportTexts } from '../rules/texts'
import { IncidentStory } from './incident-story'
import { ManagedServices } from './managed-services'
import { SubmitDialog } from './submit-dialog'

interface Props {
  provider: string
  incident: Incident
}
type MessageKind = 'update' | 'resolved'

const titleOf = (incident: Incident) => `${incident.package_title} ${incident.version}: ${incident.cause}`

function MessageDialog({
  provider,
  incident,
  kind,
  onClose,
}: Props & { kind: MessageKind; onClose: () => void }): ReactElement {
  const id = useId()
  const send = useIncidentUpdate(provider, incident.id)
  const isUpdate = kind === 'update'
  return (
    <SubmitDialog
      title={isUpdate ? 'Write an update' : 'Resolve the incident'}
      verb={isUpdate ? 'Send update' : 'Resolve'}
      request={send}
      onSubmit={(data) => send.mutate({ kind, text: String(data.get('text')) }, { onSuccess: onClose })}
      onClose={onClose}
    >
      <p className="break">{titleOf(incident)}</p>
      <div className="field">
        <label htmlFor={id}>{isUpdate ? 'Message' : 'Message (optional)'}</label>
        <textarea
          className="in"
          id={id}
          name="text"
          rows={4}
          maxLength={4000}
          required={isUpdate}
          aria-describedby={`${id}-help`}
        />
        <span className="help" id={`${id}-help`}>
          {supportTexts.readByAll}
        </span>
      </div>
    </SubmitDialog>
  )
}

/** Its services are requested only while they are unfolded. */
export function IncidentRow({
  provider,
  incident,
  startsUnfolded = false,
}: Props & { startsUnfolded?: boolean }): ReactElement {
  const mayOperate = useMayOperate()
  const acknowledge = useIncidentUpdate(provider, incident.id)
  const [isUnfolded, setUnfolded] = useState(startsUnfolded)
  const [dialog, setDialog] = useState<MessageKind | null>(null)
  return (
    <li className="act" aria-label={titleOf(incident)} style={{ alignItems: 'start' }}>
      <VerdictIcon verdict={incidentVerdict(incident)} />
      <div className="stack break" style={{ '--gap': 'var(--aw-1)' }}>
        <b>{titleOf(incident)}</b>
        <IncidentStory incident={incident} />
        <details open={isUnfolded} onToggle={(event) => setUnfolded(event.currentTarget.open)}>
          <summary style={{ marginBlock: 'var(--aw-2)' }}>
            <Icon name="right" className="chev" />
            {count(incident.services, 'service')} of {count(incident.customers, 'customer')}
            {incident.failing_services > 0 && `, ${incident.failing_services} still affected`}
          </summary>
          {isUnfolded && <ManagedServices provider={provider} incident={incident.id} />}
        </details>
        {acknowledge.error && <ProblemPanel problem={acknowledge.error} alert />}
      </div>
      {mayOperate && (
        <div className="fix">
          {incident.state === 'open' && (
            <Button
              small
              busy={acknowledge.isPending}
              onClick={() => acknowledge.mutate({ kind: 'acknowledged', text: '' })}
            >
              Acknowledge
            </Button>
          )}
          <Button small onClick={() => setDialog('update')}>
            Write an update
          </Button>
          {incident.state !== 'resolved' && (
            <Button small onClick={() => setDialog('resolved')}>
              Resolve
            </Button>
          )}
        </div>
      )}
      {dialog && (
        <MessageDialog provider={provider} incident={incident} kind={dialog} onClose={() => setDialog(null)} />
      )}
    </li>
  )
}
