/** The catalogue's first page in groups, by what people come for. */

const purposes: Record<string, string[]> = {
  'Databases and caches': ['databases', 'caches'],
  'Apps and jobs': ['web', 'compute'],
  'Streaming and storage': ['streaming', 'storage'],
  'Machine learning': ['machine-learning'],
  'Operations and tools': ['observability', 'networking', 'security', 'developer-tools', 'cluster-tools'],
}
const others = 'More packages'

export const pageSize = 60

/**
 * The groups, in the order of their most wanted cards. Cards of later pages join the last group, so that "Show more"
 * moves nothing.
 */
export function shelvesOf<Card extends { category: string }>(cards: Card[]): [title: string, cards: Card[]][] {
  const shelves = new Map<string, Card[]>()
  for (const [index, card] of cards.entries()) {
    const purpose = Object.keys(purposes).find((title) => purposes[title]?.includes(card.category))
    const title = (index < pageSize && purpose) || others
    shelves.set(title, [...(shelves.get(title) ?? []), card])
  }
  return [...shelves].sort(([a], [b]) => Number(a === others) - Number(b === others))
}
