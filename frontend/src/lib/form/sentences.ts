/** Splits a field's description after its first sentence. */

/** A full stop before a capital or a digit, but not that of "e.g.", "i.e." or "vs.". */
const end = /(?<!\b(?:e\.g|i\.e|vs))[.!?](?=\s+[A-Z0-9"“$])|\n\s*\n/

export function firstSentence(text: string): [first: string, rest: string] {
  const found = end.exec(text)
  const at = found ? found.index + found[0].length : text.length
  return [text.slice(0, at).trim(), text.slice(at).trim()]
}
