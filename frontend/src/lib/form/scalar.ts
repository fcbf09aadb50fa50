/** How Helm parses a plain YAML scalar: YAML 1.1 with Go's numbers. The server's parser has the same rules. */
export type Scalar = string | number | boolean | null

const words = new Map<string, boolean | null>([
  ...['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'].map((word) => [word, true] as const),
  ...['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'].map((word) => [word, false] as const),
  ...['', '~', 'null', 'Null', 'NULL'].map((word) => [word, null] as const),
])
const integers: [RegExp, number][] = [
  [/^([-+]?)0[xX]([0-9a-fA-F]+)$/, 16],
  [/^([-+]?)0[bB]([01]+)$/, 2],
  [/^([-+]?)0[oO]?([0-7]+)$/, 8],
]
const decimal = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/
const notFinite = /^([-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN))$/

/** The value of an unquoted scalar; throws for infinity and NaN, which cannot be passed to a chart. */
export function plainScalar(text: string): Scalar {
  const word = words.get(text)
  if (word !== undefined) return word
  if (!/^[-+.0-9]/.test(text)) return text
  if (notFinite.test(text)) throw new Error(`${text} is not a valid number for a chart.`)
  const plain = text.startsWith('.') ? text.replace(/(?<=[0-9])_(?=[0-9])/g, '') : text.replaceAll('_', '')
  for (const [pattern, base] of integers) {
    const found = pattern.exec(plain)
    if (!found) continue
    const size = parseInt(found[2] ?? '', base)
    const number = found[1] === '-' ? -size : size
    if (number >= -(2 ** 63) && number < (found[1] ? 2 ** 63 : 2 ** 64)) return number || 0
  }
  if (!decimal.test(plain)) return text
  const number = Number(plain)
  return Number.isFinite(number) ? number || 0 : text
}

/** True when the text must be quoted to stay a string. */
export function needsQuotes(text: string): boolean {
  try {
    return plainScalar(text) !== text
  } catch {
    return true
  }
}
