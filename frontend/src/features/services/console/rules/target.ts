/** The open console and its container; part of the URL. */
export interface ConsoleTarget {
  console?: string
  pod?: string
  container?: string
}

export function readConsoleTarget(search: Record<string, unknown>): ConsoleTarget {
  const found: ConsoleTarget = {}
  for (const key of ['console', 'pod', 'container'] as const) {
    const value = search[key]
    if (typeof value === 'string' && value !== '') found[key] = value
  }
  return found
}
