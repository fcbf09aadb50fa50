/** Describes a simple name pattern in words; the server uses the same wording. */
import { formTexts } from './texts'

const signs: Record<string, string> = { _: 'underscores', '-': 'hyphens', '.': 'dots' }
const ranges: [string, string][] = [
  ['a-z', 'lowercase letters'],
  ['A-Z', 'uppercase letters'],
  ['0-9', 'digits'],
]
const plain = /^\^(?:\[([^\][^]+)\])?\[([^\][^]+)\](\*|\+|\{\d+,(\d+)\})\$$/

const one = (plural: string) => `${/^[aeiou]/.test(plural) ? 'an' : 'a'} ${plural.slice(0, -1)}`

/** Describes a character class; empty if it contains anything unsupported. */
function wordsOf(text: string): string[] {
  const words: string[] = []
  let rest = text
  for (const [span, name] of ranges) {
    if (rest.includes(span)) words.push(name)
    rest = rest.replace(span, '')
  }
  const others = [...rest].map((sign) => signs[sign] ?? '')
  return others.includes('') ? [] : [...words, ...others]
}

/** Describes the allowed characters, first character and maximum length; empty for unsupported patterns. */
export function patternSentence(pattern: string): string {
  const found = plain.exec(pattern)
  if (!found) return ''
  const first = wordsOf(found[1] ?? '')
  const rest = wordsOf(found[2] ?? '')
  if (rest.length === 0 || (found[1] && first.length === 0)) return ''
  const longest = found[4] ? Number(found[4]) + (first.length > 0 ? 1 : 0) : undefined
  return formTexts.pattern(rest, first.join() === rest.join() ? [] : first.map(one), longest)
}
