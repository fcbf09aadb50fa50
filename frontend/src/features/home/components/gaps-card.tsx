/** What the listed services are not protected against, each with the button that fixes it. */
import type { ReactElement } from 'react'
import { ButtonLink } from '../../../components/button'
import { VerdictIcon } from '../../../components/icon'
import { useMayChange } from '../../../lib/session'
import type { Gaps } from '../rules/gaps'
import { homeTexts } from '../rules/texts'

function Line({ title, text, fix }: { title: string; text: string; fix: ReactElement }): ReactElement {
  return (
    <div className="act">
      <VerdictIcon verdict="degraded" />
      <div className="break">
        <b>{title}</b>
        <p>{text}</p>
      </div>
      <div className="fix">{useMayChange() && fix}</div>
    </div>
  )
}

export function GapsCard({ org, gaps }: { org: string; gaps: Gaps }): ReactElement | null {
  if (gaps.backups.length + gaps.alerts.length === 0) return null
  return (
    <section className="card" aria-labelledby="gaps-head">
      <header>
        <h2 id="gaps-head">Protection gaps</h2>
        <span className="faint small">of the services above</span>
      </header>
      {gaps.backups.map(({ id, name, isOn }) => (
        <Line
          key={id}
          title={homeTexts.noBackups(name)}
          text={isOn ? 'They are on, but none has been taken.' : 'If its volumes are lost, so is its data.'}
          fix={
            <ButtonLink small to="/o/$org/services/$id/backups" params={{ org, id }}>
              {isOn ? 'Open backups' : 'Set up backups'}
            </ButtonLink>
          }
        />
      ))}
      {gaps.alerts.length > 0 && (
        <Line
          title={homeTexts.nobodyNotified}
          text={`No notification channel gets the alerts of ${gaps.alerts.map(({ name }) => name).join(', ')}.`}
          fix={
            <ButtonLink small to="/o/$org/settings/channels" params={{ org }} search={{ add: true }}>
              Add a channel
            </ButtonLink>
          }
        />
      )}
    </section>
  )
}
