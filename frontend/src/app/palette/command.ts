/** A command of the palette, and which of them a text means. */
import type { LinkProps } from '@tanstack/react-router'
import type { IconName } from '../../components/icon'

export interface Command {
  id: string
  label: string
  hint: string
  icon: IconName
  /** Other names of the same, such as "dark" for "Dark theme". */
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
 * How well a text means a command, 0 is best: it is the command's name, the name begins with it, every word begins a
 * word of the name, every word is somewhere in what is shown. Null when it does not mean it.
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

/**
 * The commands a text means, closest first. `found` were found by the portal, which may have matched what is not shown.
 */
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
