/** What a provider should act on, each with the page where that is done. */
import type { ReactElement } from 'react'
import { ButtonLink } from '../../../components/button'
import { VerdictIcon } from '../../../components/icon'
import { verdictLabels } from '../../../components/verdict'
import type { Need } from '../rules/needs'
import { providerTexts } from '../rules/texts'

export function NeedsCard({ provider, needs }: { provider: string; needs: Need[] }): ReactElement {
  if (needs.length === 0)
    return (
      <p className="note v-healthy">
        <VerdictIcon verdict="healthy" />
        <span>{providerTexts.nothingNeeded}</span>
      </p>
    )
  return (
    <section className="card" aria-labelledby="needs">
      <header>
        <h2 id="needs">Needs you</h2>
      </header>
      <ul>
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
      </ul>
    </section>
  )
}
