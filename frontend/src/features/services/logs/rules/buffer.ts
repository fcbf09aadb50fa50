/** The log buffer: consecutively numbered lines, bounded, with their search matches. */

import type { LogLine } from '../../../../api/types'
import type { LineBatch } from './messages'
import { matcher } from './search'
import { logTexts } from './texts'

/** The line and character limits while following the log; twice as many while scrolled back. */
export const maxLines = 20_000
export const maxCharacters = 20_000_000

export interface LogSource {
  pod: string
  container: string
  /** The source's index on the page, which determines its colour. */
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

/** The index of the first row at or after a time; -1 if there is none yet. */
export function indexAt(rows: readonly LogRow[], time: string): number {
  return rows.findIndex((row) => row.time >= time && row.source !== null)
}

export class LogBuffer {
  readonly rows: LogRow[] = []
  /** The sequence numbers of the matching rows, in order. */
  readonly matches: number[] = []
  /** Whether older lines were dropped to stay within the limits. */
  hasDropped = false
  private next = 0
  private characters = 0
  private isMatch = matcher('')
  private readonly sources = new Map<string, Map<string, LogSource>>()

  /** `address` is the URL that the lines come from. */
  constructor(
    readonly address = '',
    private readonly limits = { lines: maxLines, characters: maxCharacters },
  ) {}

  /** The sequence number of the newest row; -1 before the first. */
  get last(): number {
    return this.next - 1
  }

  get sourceCount(): number {
    let count = 0
    for (const containers of this.sources.values()) count += containers.size
    return count
  }

  /** Whether the buffer is full while scrolled back. */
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

  /** Searches all rows for a new text. */
  search(text: string): void {
    this.isMatch = matcher(text)
    this.matches.length = 0
    for (const row of this.rows) if (row.source && this.isMatch(row.text)) this.matches.push(row.seq)
  }

  /** The index of a row by its sequence number; -1 if it was dropped. */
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

/** The lines as plain text: time, pod and container, message. */
export function asText(rows: readonly LogRow[]): string {
  return rows
    .map(({ time, source, text }) => (source ? `${time} ${source.pod}/${source.container} ${text}\n` : `[${text}]\n`))
    .join('')
}
