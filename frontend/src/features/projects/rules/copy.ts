/** The options of a copy, as the form holds them and as the API takes them. */
import type { CopyOptions } from '../api/previews'

export const defaultOptions: CopyOptions = {
  cluster: '',
  data: false,
  data_of: [],
  empty: [],
  scrub: {},
  share: [],
  secrets: true,
  accept_credentials: false,
  keep_plans: false,
}

export const hasData = (options: CopyOptions) => options.data || options.data_of.length > 0

interface Planned {
  name: string
  is_queue: boolean
}

/** Whether a service that has a backup starts from it. */
export const getsData = (options: CopyOptions, { name, is_queue }: Planned) =>
  options.data_of.includes(name) || (options.data && !is_queue && !options.empty.includes(name))

export function withDataOf(options: CopyOptions, { name, is_queue }: Planned, isOn: boolean): CopyOptions {
  const isDefault = options.data && !is_queue
  const listed = (names: string[], hasIt: boolean) => [
    ...names.filter((other) => other !== name),
    ...(hasIt ? [name] : []),
  ]
  return {
    ...options,
    data_of: listed(options.data_of, isOn && !isDefault),
    empty: listed(options.empty, !isOn && isDefault),
  }
}

/** Drops what names a shared service, and the scrub commands that are empty or whose service gets no data. */
export function requested(options: CopyOptions): CopyOptions {
  const isCopied = (name: string) => !options.share.includes(name)
  const applies = ([name, command]: [string, string]) =>
    getsData(options, { name, is_queue: false }) && command.trim() && isCopied(name)
  return {
    ...options,
    data_of: options.data_of.filter(isCopied),
    empty: options.empty.filter(isCopied),
    scrub: Object.fromEntries(Object.entries(options.scrub).filter(applies)),
  }
}
