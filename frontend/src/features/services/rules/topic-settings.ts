/** The settings of a topic as text. */
type Settings = Record<string, string>

/** Reads NAME=VALUE between spaces or on lines; undefined if the text has anything else. */
export function parseSettings(text: string): Settings | undefined {
  const words = text.replace(/ *= */g, '=').split(/\s+/).filter(Boolean)
  const pairs = words.map((word) => word.split('='))
  return pairs.every((pair) => pair.length === 2 && pair.every(Boolean)) ? Object.fromEntries(pairs) : undefined
}

/** Only what differs, with null for a setting that was removed. */
export function changedSettings(before: Settings, after: Settings): Record<string, string | null> {
  const names = Object.keys({ ...before, ...after }).filter((name) => before[name] !== after[name])
  return Object.fromEntries(names.map((name) => [name, after[name] ?? null]))
}
