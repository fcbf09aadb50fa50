/** What the package is for: the opening of its README. */
import type { ReactNode } from 'react'
import type { Package } from '../../../api/types'
import { purposeOf } from '../rules/purpose'

/** Later paragraphs are about something else. */
const OPENING = 3

export function PurposeCard({ item }: { item: Package }): ReactNode {
  const readme = new DOMParser().parseFromString(item.readme_html, 'text/html')
  const opening = [...readme.body.children].slice(0, OPENING).filter((part) => part.tagName === 'P')
  const purpose = purposeOf(opening.map((part) => part.textContent))
  if (!purpose || purpose === item.summary) return null
  return (
    <section className="card" aria-labelledby="purpose">
      <header>
        <h2 id="purpose">What it is for</h2>
      </header>
      <p className="pad break">{purpose}</p>
    </section>
  )
}
