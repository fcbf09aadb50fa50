/** The lines a page holds: numbered without gaps, limited, with those that match the search. */

import type { LogLine } from '../../../../api/types'
import type { LineBatch } from './messages'
import { matcher } from './search'
import { logTexts } from './texts'

/** A page that follows the log keeps this many lines and characters; one that is being read, twice as many. */
export const maxLines = 20_000
export const maxCharacters = 20_000_000

export interface LogSource {
  pod: string
  container: string
  /** Counts the sources of a page, so that each has a colour. */
  number: number
}

export interface LogRow {
  seq: number
  time: string
  /** Null for a note, such as that lines are missing. */
  source: LogSource | null
  level: LogLine['level']
  text: string
}

/** The place of the first row that is not older than a time; -1 when there is none yet. */
export function indexAt(rows: readonly LogRow[], time: string): number {
  return rows.findIndex((row) => row.time >= time && row.source !== null)
}

export class LogBuffer {
  readonly rows: LogRow[] = []
  /** The numbers of the rows that match, in their order. */
  readonly matches: number[] = []
  /** Whether older lines were dropped to stay within the limits. */
  hasDropped = false
  private next = 0
  private characters = 0
  private isMatch = matcher('')
  private readonly sources = new Map<string, Map<string, LogSource>>()

  /** `address` is where the lines come from. */
  constructor(
    readonly address = '',
    private readonly limits = { lines: maxLines, characters: maxCharacters },
  ) {}

  /** The number of the newest row; -1 before the first. */
  get last(): number {
    return this.next - 1
  }

  get sourceCount(): number {
    let count = 0
    for (const containers of this.sources.values()) count += containers.size
    return count
  }

  /** Whether a page that is being read has no room for more lines. */
  get isFull(): boolean {
    return this.rows.length >= 2 * this.limits.lines || this.characters >= 2 * this.limits.characters
  }

  add({ lines, skipped, gaps }: LineBatch): void {
    if (skipped > 0) this.note(logTexts.skipped(skipped))
    if (gaps.length > 0) this.note(logTexts.rotated(gaps))
    for (const line of lines) this.push(line.text, line.time, line.level, this.sourceOf(line))
  }

  /** Drops the oldest rows beyond the limits. */
  trim(): void {
    let count = 0
    while (
      this.rows.length - count > this.limits.lines ||
      (this.characters > this.limits.characters && count < this.rows.length - 1)
    ) {
      this.characters -= this.rows[count]?.text.length ?? 0
      count += 1
    }
    if (count === 0) return
    this.rows.splice(0, count)
    this.hasDropped = true
    const first = this.rows[0]?.seq ?? this.next
    const gone = this.matches.findIndex((seq) => seq >= first)
    this.matches.splice(0, gone < 0 ? this.matches.length : gone)
  }

  /** Looks for another text in all rows. */
  search(text: string): void {
    this.isMatch = matcher(text)
    this.matches.length = 0
    for (const row of this.rows) if (row.source && this.isMatch(row.text)) this.matches.push(row.seq)
  }

  /** The place of a row by its number; -1 when it is gone. */
  indexOf(seq: number): number {
    const index = seq - (this.rows[0]?.seq ?? this.next)
    return index >= 0 && index < this.rows.length ? index : -1
  }

  private note(text: string): void {
    this.push(text, '', '', null)
  }

  private push(text: string, time: string, level: LogLine['level'], source: LogSource | null): void {
    const seq = this.next
    this.next += 1
    this.characters += text.length
    this.rows.push({ seq, time, source, level, text })
    if (source && this.isMatch(text)) this.matches.push(seq)
  }

  private sourceOf({ pod, container }: LogLine): LogSource {
    const containers = this.sources.get(pod) ?? new Map<string, LogSource>()
    const known = containers.get(container)
    if (known) return known
    const source = { pod, container, number: this.sourceCount }
    this.sources.set(pod, containers.set(container, source))
    return source
  }
}

/** The lines as a text: time, pod and container, what was written. */
export function asText(rows: readonly LogRow[]): string {
  return rows
    .map(({ time, source, text }) => (source ? `${time} ${source.pod}/${source.container} ${text}\n` : `[${text}]\n`))
    .join('')
}
