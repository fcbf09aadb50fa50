/** What a provider has done with a service, and why. With `org`, each action links to the customer's operation. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { ProviderAction } from '../../../api/types'
import { Icon } from '../../../components/icon'
import { TimeAgo } from '../../../components/time'
import { OperationBadge } from '../../../components/verdict'
import { TitledCard } from './titled-card'

export function ActionsCard({ actions, org }: { actions: ProviderAction[]; org?: string }): ReactElement {
  return (
    <TitledCard title={org ? 'Provider actions' : 'Recent actions'}>
      {actions.length === 0 && <p className="pad dim">No actions yet.</p>}
      <ul>
        {actions.map((action) => (
          <li className="act" key={action.id}>
            <Icon name="user" />
            <div className="break">
              <b>
                {org ? (
                  <Link to="/o/$org/operations/$id" params={{ org, id: action.operation }}>
                    {action.summary}
                  </Link>
                ) : (
                  action.summary
                )}
              </b>{' '}
              <span className="faint small">
                {action.by} · <TimeAgo at={action.at} />
              </span>
              <p>Reason: {action.reason}</p>
              {action.cause && <p>Error: {action.cause}</p>}
            </div>
            <div className="fix" role="status">
              <OperationBadge state={action.state} />
            </div>
          </li>
        ))}
      </ul>
    </TitledCard>
  )
}
