/** A launch link, /launch?repo=&ref=&path=, and the values of the notebook server that it asks for. */
import type { Values } from '../../../api/types'

export const launchKeys = ['repo', 'ref', 'path'] as const
export type Launch = Partial<Record<(typeof launchKeys)[number], string>>

/** The router parses a query as JSON, so the tag 1.10 has to be read from its text. */
export function readLaunch(parsed: Record<string, unknown>, query: string): Launch {
  const texts = new URLSearchParams(query)
  const entries = launchKeys.map((key) => [key, typeof parsed[key] === 'string' ? parsed[key] : texts.get(key)])
  return Object.fromEntries(entries.filter(([, text]) => text)) as Launch
}

export function launchValues({ repo = '', ref = '', path = '' }: Launch): Values {
  const parts = path.split('/').filter((part) => !['', '.', '..'].includes(part))
  return {
    source: { git: { url: repo.trim(), ref: ref === 'HEAD' ? '' : ref }, build: true },
    startPage: ['lab/tree/project', ...parts.map(encodeURIComponent)].join('/'),
    idle: { serverMinutes: 60 },
  }
}
