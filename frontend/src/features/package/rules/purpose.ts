/** What a package is for, according to its README. */

const SHORTEST = 40

/** The first paragraph that is more than a badge or a link, without a last sentence that introduces an example. */
export function purposeOf(paragraphs: string[]): string | undefined {
  return paragraphs
    .map((text) => text.replace(/\s+/g, ' ').trim())
    .map((text) => (text.endsWith(':') ? text.slice(0, text.lastIndexOf('. ') + 1) : text))
    .find((text) => text.length >= SHORTEST || text.endsWith('.'))
}
