/** The part of an operation's summary that adds to its kind. */

/** The prefix of a summary that only repeats the kind. */
const kind = /^(?:install|uninstall|change|scale|roll back|apply again)\b\s*/i

/** "Scale brokers from 3 to 5" → "brokers from 3 to 5"; empty when the kind says it all. */
export const summaryDetail = (summary: string): string => summary.replace(kind, '')
