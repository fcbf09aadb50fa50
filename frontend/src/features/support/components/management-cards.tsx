/** In a service's settings: starting, limiting and ending management, with the provider's actions and incidents. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { ManagementGrant, ManagementOffer, Service } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { Icon, VerdictIcon } from '../../../components/icon'
import { Consent } from '../../../components/management-terms'
import { QueryView, SkeletonCard } from '../../../components/states'
import { Moment } from '../../../components/time'
import { useMayChange } from '../../../lib/session'
import { managementQuery, useManagement } from '../api/management'
import { incidentVerdict } from '../rules/management'
import { supportTexts } from '../rules/texts'
import { ActionsCard } from './actions-card'
import { IncidentStory } from './incident-story'
import { LimitList, LimitsDialog } from './limits'
import { TitledCard } from './titled-card'

interface Props {
  service: Service
  offer: ManagementOffer
}

function Unmanaged({ service, offer }: Props): ReactElement {
  const mayChange = useMayChange()
  const { start } = useManagement(service.id)
  const [isOpen, setIsOpen] = useState(false)
  const acts = offer.is_offered && mayChange && (
    <Button small onClick={() => setIsOpen(true)}>
      Start management
    </Button>
  )
  return (
    <TitledCard title="Management" acts={acts}>
      <p className="pad dim break">
        {offer.is_offered
          ? `You operate this service. You can let ${offer.provider_name} get its alerts and repair it.`
          : supportTexts.notOffered(offer.provider_name)}
        {offer.is_offered && !mayChange && ` ${supportTexts.needsMember}`}
      </p>
      {isOpen && (
        <ConfirmDialog
          title={`Let ${offer.provider_name} manage ${service.name}`}
          opened
          onClose={() => setIsOpen(false)}
          verb="Agree and start"
          busy={start.isPending}
          problem={start.error}
          onConfirm={() => start.mutate()}
        >
          <Consent offer={offer} plan={service.plan} />
        </ConfirmDialog>
      )}
    </TitledCard>
  )
}

function Grant({ service, offer, grant }: Props & { grant: ManagementGrant }): ReactElement {
  const mayChange = useMayChange()
  const { end } = useManagement(service.id)
  const [dialog, setDialog] = useState<'limits' | 'end' | null>(null)
  const close = () => setDialog(null)
  const acts = mayChange && (
    <>
      <Button small onClick={() => setDialog('limits')}>
        Change limits
      </Button>
      <Button small onClick={() => setDialog('end')}>
        End management
      </Button>
    </>
  )
  return (
    <TitledCard title={`Managed by ${offer.provider_name}`} acts={acts}>
      <div className="pad stack">
        <p className="dim break">
          Since <Moment at={grant.since} />
          {grant.granted_by && `, granted by ${grant.granted_by}`}.
          {grant.availability_target !== null && ` The availability target is ${grant.availability_target} %.`}
          {!mayChange && ' Owners and members can change the limits or end it.'}
        </p>
        <LimitList limits={grant.limits} withoutWindow="In the window of automatic updates, or else at any time" />
        <details>
          <summary className="small">
            <Icon name="right" className="chev" />
            What you have granted
          </summary>
          <Consent offer={offer} />
        </details>
      </div>
      {dialog === 'limits' && <LimitsDialog service={service} limits={grant.limits} onClose={close} />}
      {dialog === 'end' && (
        <ConfirmDialog
          title={`End the management of ${service.name}`}
          opened
          onClose={close}
          verb="End management"
          danger
          busy={end.isPending}
          problem={end.error}
          onConfirm={() => end.mutate()}
        >
          {offer.provider_name} loses its access at once and gets no more alerts. Its running operations are cancelled.
          The service keeps running, and you operate it.
        </ConfirmDialog>
      )}
    </TitledCard>
  )
}

function ServiceIncidents({ incidents }: Pick<ManagementGrant, 'incidents'>): ReactElement {
  return (
    <TitledCard title="Incidents">
      {incidents.length === 0 && <p className="pad dim">No incidents in the last 30 days.</p>}
      <ul>
        {incidents.map((incident) => (
          <li className="act" key={incident.id}>
            <VerdictIcon verdict={incidentVerdict(incident)} />
            <div className="break">
              <b>{incident.cause}</b>
              <IncidentStory incident={incident} />
            </div>
          </li>
        ))}
      </ul>
    </TitledCard>
  )
}

export function ManagementCards({ service, org }: { service: Service; org: string }): ReactElement {
  const query = useQuery(managementQuery(service.id))
  return (
    <QueryView query={query} what="the management" skeleton={<SkeletonCard lines={2} />}>
      {({ offer, grant }) =>
        grant ? (
          <>
            <Grant service={service} offer={offer} grant={grant} />
            <ActionsCard actions={grant.actions} org={org} />
            <ServiceIncidents incidents={grant.incidents} />
          </>
        ) : (
          <Unmanaged service={service} offer={offer} />
        )
      }
    </QueryView>
  )
}
