/** What an operation's summary says beyond its kind. */

/** What a summary begins with when it only repeats the kind. */
const kind = /^(?:install|uninstall|change|scale|roll back|apply again)\b\s*/i

/** "Scale brokers from 3 to 5" → "brokers from 3 to 5"; empty when the kind says it all. */
export const summaryDetail = (summary: string): string => summary.replace(kind, '')
