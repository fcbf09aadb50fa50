/** What policies did for a service, and the values that they chose. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Automation } from '../../../api/types'
import { VerdictIcon } from '../../../components/icon'
import { Moment } from '../../../components/time'
import { useService } from '../use-service'
import { automationTexts, outcomeOf, overrideText } from './rules/texts'

export function ActionsCard({ automation }: { automation: Automation }): ReactElement | null {
  const { org } = useService()
  const { actions, overrides, policies } = automation
  if (actions.length + policies.length === 0) return null
  return (
    <section className="card" aria-labelledby="policy-actions">
      <header>
        <h2 id="policy-actions">Automatic actions</h2>
      </header>
      {overrides
        .filter(({ value, own }) => value !== own)
        .map((override) => (
          <p className="pad break" key={override.path}>
            <code>{override.path}</code> {overrideText(override)}
          </p>
        ))}
      {actions.length === 0 ? (
        <p className="pad dim">{automationTexts.noActions}</p>
      ) : (
        <ol className="time pad">
          {actions.map((action) => {
            const { verdict, word } = outcomeOf(action)
            return (
              <li key={`${action.at} ${action.operation ?? action.reason}`}>
                <Moment at={action.at} />
                <VerdictIcon verdict={verdict} label={word} />
                <div className="break">
                  {action.operation ? (
                    <Link to="/o/$org/operations/$id" params={{ org, id: action.operation }}>
                      {action.summary}
                    </Link>
                  ) : (
                    word
                  )}{' '}
                  <span className="dim">{action.reason}</span>
                </div>
              </li>
            )
          })}
        </ol>
      )}
    </section>
  )
}
