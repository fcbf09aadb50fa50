/** The catalogue's first page, grouped by category. */

export interface Category {
  name: string
  title: string
}

export const pageSize = 60

/** The groups in the order of the categories. Cards of later pages come last, so that "Show more" moves nothing. */
export function shelvesOf<Card extends { category: string }>(
  cards: Card[],
  categories: Category[],
  firstPage: number,
): [title: string, cards: Card[]][] {
  const first = cards.slice(0, firstPage)
  const shelves = categories.map(({ name, title }): [string, Card[]] => [
    title,
    first.filter((card) => card.category === name),
  ])
  const shelved = new Set(shelves.flatMap(([, some]) => some))
  shelves.push(['More packages', cards.filter((card) => !shelved.has(card))])
  return shelves.filter(([, some]) => some.length > 0)
}

/** The names of the cards' categories, the largest first. */
export function categoriesBySize(cards: { category: string }[]): string[] {
  const size = (name: string) => cards.filter((card) => card.category === name).length
  return [...new Set(cards.map((card) => card.category))].sort((a, b) => size(b) - size(a))
}
