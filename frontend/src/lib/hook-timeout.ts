/** A chart's hook timeout as typed: seconds, or empty to leave it unchanged. */
const MAX_SECONDS = 24 * 3600

/** The validation error for a timeout; null if it is valid or empty. */
export function hookTimeoutError(text: string): string | null {
  const typed = text.trim()
  if (typed === '' || (/^\d+$/.test(typed) && Number(typed) >= 1 && Number(typed) <= MAX_SECONDS)) return null
  return `Enter a whole number of seconds from 1 to ${MAX_SECONDS}.`
}

/** The request field that sets it; empty for empty input. */
export function hookTimeoutBody(text: string): { hook_seconds?: number } {
  return text.trim() === '' ? {} : { hook_seconds: Number(text) }
}
