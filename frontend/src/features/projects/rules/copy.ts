/** The options of a copy, as the form holds them and as the API takes them. */
import type { CopyOptions } from '../api/previews'

export const defaultOptions: CopyOptions = {
  cluster: '',
  data: false,
  scrub: {},
  share: [],
  secrets: true,
  keep_plans: false,
}

/** Drops the scrub commands that are empty, or whose service gets no data. */
export function requested(options: CopyOptions): CopyOptions {
  const applies = ([name, command]: [string, string]) => options.data && command.trim() && !options.share.includes(name)
  return { ...options, scrub: Object.fromEntries(Object.entries(options.scrub).filter(applies)) }
}
