/** Case-insensitive search in lines. */

/** The maximum number of highlights per line. */
const maxMarks = 200

const pattern = (text: string): RegExp => new RegExp(text.replace(/[.*+?^${}()|[\]\\/]/g, '\\$&'), 'giu')

/** Whether a line contains the text; never for an empty text. */
export function matcher(text: string): (line: string) => boolean {
  if (text === '') return () => false
  const expression = pattern(text)
  return (line) => {
    expression.lastIndex = 0
    return expression.test(line)
  }
}

export interface Segment {
  text: string
  isMatch: boolean
}

/** A line split at its matches. */
export function splitByMatch(line: string, text: string): Segment[] {
  if (text === '') return [{ text: line, isMatch: false }]
  const found: Segment[] = []
  let end = 0
  for (const match of line.matchAll(pattern(text))) {
    if (match.index > end) found.push({ text: line.slice(end, match.index), isMatch: false })
    found.push({ text: match[0], isMatch: true })
    end = match.index + match[0].length
    if (found.length > 2 * maxMarks) break
  }
  if (end < line.length || found.length === 0) found.push({ text: line.slice(end), isMatch: false })
  return found
}

/** The next match from the current one, wrapping around; initially the newest. Undefined if there are none. */
export function nextMatch(matches: readonly number[], current: number | null, step: 1 | -1): number | undefined {
  if (current === null) return matches.at(-1)
  const after = matches.findIndex((seq) => seq > current)
  if (step > 0) return after < 0 ? matches[0] : matches[after]
  const before = matches.findLastIndex((seq) => seq < current)
  return before < 0 ? matches.at(-1) : matches[before]
}
