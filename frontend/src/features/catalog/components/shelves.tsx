/** Cards under the headings of their categories, or in one list. */
import '../cards.css'
import type { ReactElement } from 'react'
import { type Category, shelvesOf } from '../rules/shelves'
import type { HeadingLevel } from './card-face'

interface Props<Item> {
  cards: Item[]
  /** Null for one list. */
  categories: Category[] | null
  /** How many cards the first page has. */
  firstPage: number
  children: (item: Item, heading: HeadingLevel) => ReactElement
}

export function Shelves<Item extends { category: string }>(props: Props<Item>): ReactElement {
  const { cards, categories, firstPage, children: card } = props
  if (!categories) return <div className="package-cards">{cards.map((item) => card(item, 'h2'))}</div>
  return (
    <div className="categories">
      {shelvesOf(cards, categories, firstPage).map(([title, some]) => (
        <section key={title} aria-label={title}>
          <h2 className="block-head">{title}</h2>
          <div className="package-cards">{some.map((item) => card(item, 'h3'))}</div>
        </section>
      ))}
    </div>
  )
}
