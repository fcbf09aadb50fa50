/** The time limit of a chart's hooks as it is typed: seconds, or nothing to leave it as it is. */
const MAX_SECONDS = 24 * 3600

/** Why the text is no time limit; null when it is one, or empty. */
export function hookTimeoutError(text: string): string | null {
  const typed = text.trim()
  if (typed === '' || (/^\d+$/.test(typed) && Number(typed) >= 1 && Number(typed) <= MAX_SECONDS)) return null
  return `Enter a whole number of seconds from 1 to ${MAX_SECONDS}.`
}

/** The part of a request that sets it; empty for an empty text. */
export function hookTimeoutBody(text: string): { hook_seconds?: number } {
  return text.trim() === '' ? {} : { hook_seconds: Number(text) }
}
