/** What a provider should act on, incidents first. */
import type { ReactNode } from 'react'
import type { Incident, ManagedService } from '../../../api/types'
import { ButtonLink } from '../../../components/button'
import { VerdictIcon } from '../../../components/icon'
import { verdictLabels } from '../../../components/verdict'
import { CustomerSideRow, IncidentRow } from '../../support'
import type { Need } from '../rules/needs'
import { providerTexts } from '../rules/texts'

const UNFOLDED_INCIDENTS = 3

interface Props {
  provider: string
  incidents: Incident[]
  /** The managed services that only their customers can repair. */
  waiting: ManagedService[]
  needs: Need[]
  /** Every source has answered, so an empty list means that all is well. */
  isComplete: boolean
}

export function NeedsCard({ provider, incidents, waiting, needs, isComplete }: Props): ReactNode {
  if (incidents.length + waiting.length + needs.length === 0)
    return (
      isComplete && (
        <p className="note v-healthy">
          <VerdictIcon verdict="healthy" />
          <span>{providerTexts.nothingNeeded}</span>
        </p>
      )
    )
  return (
    <section className="card" aria-labelledby="needs">
      <header>
        <h2 id="needs">Needs attention</h2>
      </header>
      <ul>
        {incidents.map((incident, place) => (
          <IncidentRow
            key={incident.id}
            provider={provider}
            incident={incident}
            startsUnfolded={place < UNFOLDED_INCIDENTS}
          />
        ))}
        {needs.map(({ verdict, text, page }) => (
          <li className="act" key={text}>
            <VerdictIcon verdict={verdict} label={verdictLabels[verdict]} />
            <b className="break">{text}</b>
            <div className="fix">
              <ButtonLink small to={`/p/$provider/${page}`} params={{ provider }}>
                Open {page}
              </ButtonLink>
            </div>
          </li>
        ))}
        {waiting.length > 0 && <CustomerSideRow provider={provider} services={waiting} />}
      </ul>
    </section>
  )
}
