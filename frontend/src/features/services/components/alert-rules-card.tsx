/** A service's alert rules: which are firing, or why none is evaluated. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { AlertRule, AlertRules, Service } from '../../../api/types'
import { Icon, VerdictIcon } from '../../../components/icon'
import { QueryView, Skeleton } from '../../../components/states'
import { duration } from '../../../lib/format'
import { severityVerdict } from '../../../lib/severities'
import { alertRulesQuery } from '../api/get-alert-rules'
import { serviceTexts } from '../rules/texts'
import { TurnOnButton } from './change-dialog'

const stateLabels: Record<AlertRule['state'], string> = {
  inactive: 'Inactive',
  pending: 'Pending, no alert yet',
  firing: 'Alert open',
  off: 'Not evaluated',
  refused: 'Not evaluated',
}

function Mark({ rule }: { rule: AlertRule }): ReactElement {
  const label = stateLabels[rule.state]
  if (rule.state === 'inactive') return <Icon name="bell" label={label} />
  if (rule.state === 'pending') return <VerdictIcon verdict="progressing" label={label} />
  if (rule.state === 'firing')
    return <VerdictIcon verdict={severityVerdict[rule.severity] ?? 'degraded'} label={label} />
  return <Icon name="pause" label={label} />
}

function Rules({ found }: { found: AlertRules }): ReactElement {
  const off = found.state === 'ready' ? found.rules.filter((rule) => rule.setting) : []
  return (
    <>
      {off[0] && (
        <div className="note">
          <p className="grow">{serviceTexts.rulesNeedMetrics(off.length)}</p>
          <TurnOnButton path={off[0].setting} label="Turn on metrics" />
        </div>
      )}
      <p className="small dim">
        {found.state === 'ready'
          ? 'You are notified when one of these conditions is met:'
          : 'The package has rules for these conditions:'}
      </p>
      <ul className="stack" style={{ '--gap': 'var(--aw-2)', listStyle: 'none', margin: 0, padding: 0 }}>
        {found.rules.map((rule) => (
          <li key={rule.name} style={{ display: 'flex', gap: 'var(--aw-2)' }}>
            {found.state === 'ready' && (
              <span>
                <Mark rule={rule} />
              </span>
            )}
            <div className={rule.state === 'firing' ? 'break' : 'break dim'}>
              <p title={`${rule.name}: opens an alert after ${duration(rule.seconds)}`}>{rule.summary}</p>
              {found.state === 'ready' && rule.detail && !rule.setting && <p className="small">{rule.detail}</p>}
            </div>
          </li>
        ))}
      </ul>
    </>
  )
}

export function AlertRulesCard({ service, org }: { service: Service; org: string }): ReactElement | null {
  const query = useQuery({ ...alertRulesQuery(service.id), enabled: service.state === 'present' })
  if (service.state !== 'present') return null
  return (
    <section className="card" aria-labelledby="alert-rules">
      <header>
        <h2 id="alert-rules">Alert rules</h2>
        <Link className="end small" to="/o/$org/inbox" params={{ org }} search={{ service: service.id }}>
          Alerts
        </Link>
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-3)' }}>
        <QueryView query={query} what="the alert rules" skeleton={<Skeleton height="3.5rem" />}>
          {(found) => (
            <>
              {found.detail && <p className="dim">{found.detail}</p>}
              {found.rules.length > 0 && <Rules found={found} />}
            </>
          )}
        </QueryView>
      </div>
    </section>
  )
}
