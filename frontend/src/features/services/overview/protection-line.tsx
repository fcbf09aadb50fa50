/** Backups, failover, alerts and updates of a service: each on or off, with the button that fixes it. */
import { useQuery } from '@tanstack/react-query'
import type { LinkProps } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { ButtonLink } from '../../../components/button'
import { Skeleton } from '../../../components/states'
import { Verdict } from '../../../components/verdict'
import { mutesQuery } from '../../../lib/alerts'
import { ago } from '../../../lib/format'
import { muteOf } from '../../../lib/mutes'
import { useMayChange } from '../../../lib/session'
import { alertRulesQuery } from '../api/get-alert-rules'
import { proceduresQuery } from '../api/procedures'
import { protectionQuery } from '../api/protection'
import { updatesQuery } from '../api/updates'
import {
  alertsSafeguard,
  backupsSafeguard,
  type Fix,
  failoverSafeguard,
  type Safeguard,
  updatesSafeguard,
} from '../rules/protection'

const notLoaded: Safeguard = { verdict: 'unknown', word: 'Unknown', text: 'It could not be loaded.' }

function fixes(org: string, id: string): Record<Fix, [label: string, link: LinkProps]> {
  const params = { org, id }
  return {
    'enable-backups': ['Turn on backups', { to: '/o/$org/services/$id/backups', params, search: { do: 'backups' } }],
    'open-backups': ['Open backups', { to: '/o/$org/services/$id/backups', params }],
    'back-up': ['Back up now', { to: '/o/$org/services/$id/backups', params, search: { run: 'backup' } }],
    scale: ['Add replicas', { to: '/o/$org/services/$id/settings/plan', params }],
    'test-failover': ['Test failover', { to: '/o/$org/services/$id', params, search: { run: 'test-failover' } }],
    'add-channel': ['Add a channel', { to: '/o/$org/settings/channels', params: { org }, search: { add: true } }],
    unmute: ['Show mutes', { to: '/o/$org/inbox', params: { org } }],
    monitoring: ['Set up monitoring', { to: '/o/$org/services/$id/metrics', params }],
    updates: ['Set up updates', { to: '/o/$org/services/$id/settings/updates', params }],
  }
}

export function ProtectionLine({ service, org }: { service: Service; org: string }): ReactElement {
  const protection = useQuery(protectionQuery(service.id))
  const updates = useQuery(updatesQuery(service.id))
  const rules = useQuery(alertRulesQuery(service.id)).data?.state
  const isMuted = muteOf(service, useQuery(mutesQuery(org)).data ?? []) !== null
  const mayChange = useMayChange()
  const procedures = useQuery({ ...proceduresQuery(service.id), enabled: mayChange }).data?.results
  const canTest = procedures?.some((one) => one.name === 'test-failover')
  const { data } = protection
  const missing = ({ isError }: { isError: boolean }) => (isError ? notLoaded : undefined)
  const parts = {
    Backups: data ? backupsSafeguard(data, (at) => ago(at, Date.now())) : missing(protection),
    Failover: data ? failoverSafeguard(data, canTest) : missing(protection),
    Alerts: data ? alertsSafeguard(data.alert_channels, isMuted, rules) : missing(protection),
    Updates: updates.data ? updatesSafeguard(updates.data, service.update?.version) : missing(updates),
  }
  return (
    <section className="card protection" aria-label="Protection">
      {Object.entries(parts).map(([title, part]) => {
        const fix = part?.fix && mayChange ? fixes(org, service.id)[part.fix] : null
        return (
          <div key={title} role="group" aria-label={title}>
            <h2>{title}</h2>
            {part ? (
              <>
                <Verdict verdict={part.verdict}>{part.word}</Verdict>
                <p className="small dim">{part.text}</p>
              </>
            ) : (
              <Skeleton />
            )}
            {fix && (
              <ButtonLink small {...fix[1]}>
                {fix[0]}
              </ButtonLink>
            )}
          </div>
        )
      })}
    </section>
  )
}
