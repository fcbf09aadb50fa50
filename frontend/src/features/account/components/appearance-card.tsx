/** The colour theme of this browser. */
import type { ReactElement } from 'react'
import { useColorScheme } from '../../../components/color-scheme'

const themes = [
  ['auto', 'System'],
  ['light', 'Light'],
  ['dark', 'Dark'],
] as const

export function AppearanceCard(): ReactElement {
  const { chosen, choose } = useColorScheme()
  return (
    <section className="card" aria-labelledby="theme-head">
      <header>
        <h2 id="theme-head">Theme</h2>
        <span className="faint small">saved in this browser</span>
      </header>
      <div className="pad">
        <fieldset className="plans" aria-labelledby="theme-head">
          {themes.map(([theme, label]) => (
            <label className="opt" key={theme}>
              <input type="radio" name="theme" checked={chosen === theme} onChange={() => choose(theme)} />
              <b>{label}</b>
            </label>
          ))}
        </fieldset>
      </div>
    </section>
  )
}
