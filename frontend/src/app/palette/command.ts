/** Palette commands and query matching. */
import type { LinkProps } from '@tanstack/react-router'
import type { IconName } from '../../components/icon'

export interface Command {
  id: string
  label: string
  hint: string
  icon: IconName
  /** Aliases, such as "dark" for "Dark theme". */
  names?: string[]
  link?: Pick<LinkProps, 'to' | 'params' | 'search' | 'hash'>
  run?: () => void
}

const wordsOf = (text: string): string[] =>
  text
    .toLowerCase()
    .split(/[\s@]+/)
    .filter(Boolean)

/**
 * Ranks a match, 0 is best: exact name, name prefix, every word is a word prefix in the name, every word occurs in the
 * displayed text. Null if there is no match.
 */
export function matchRank(
  { label, hint, names = [] }: Pick<Command, 'label' | 'hint' | 'names'>,
  text: string,
): number | null {
  const wanted = wordsOf(text)
  const called = [label, ...names].map((name) => wordsOf(name))
  const whole = wanted.join(' ')
  if (called.some((name) => name.join(' ') === whole)) return 0
  if (called.some((name) => name.join(' ').startsWith(whole))) return 1
  if (called.some((name) => wanted.every((word) => name.some((each) => each.startsWith(word))))) return 2
  const shown = [label, hint, ...names].join(' ').toLowerCase()
  return wanted.every((word) => shown.includes(word)) ? 3 : null
}

/** The matching commands, best first. `found` are server results, which may match on fields that are not shown. */
export function matchingCommands(commands: Command[], found: Command[], text: string): Command[] {
  if (text.trim() === '') return commands
  const ranked = [
    ...commands.flatMap((command) => {
      const rank = matchRank(command, text)
      return rank === null ? [] : [{ command, rank }]
    }),
    ...found.map((command) => ({ command, rank: matchRank(command, text) ?? 4 })),
  ]
  const ids = new Set<string>()
  return ranked
    .sort((a, b) => a.rank - b.rank)
    .flatMap(({ command }) => (ids.has(command.id) ? [] : [ids.add(command.id) && command]))
}
