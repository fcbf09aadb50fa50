/** The location to link to in the cluster's log store. */

export interface LogLocation {
  namespace: string
  service: string
  pod: string
  container: string
  /** The time of interest; the link shows half an hour around it, else the last hour. */
  at?: string
}

const hour = 3_600_000

export function logStoreUrl(template: string, { at, ...names }: LogLocation, now: number): string {
  const to = at ? Math.min(now, Date.parse(at) + hour / 2) : now
  const from = at ? Date.parse(at) - hour / 2 : now - hour
  const values: Record<string, string> = {
    ...names,
    from: new Date(from).toISOString(),
    to: new Date(to).toISOString(),
    from_ms: String(from),
    to_ms: String(to),
  }
  return template.replace(/\{(\w+)\}/g, (whole, name: string) =>
    Object.hasOwn(values, name) ? encodeURIComponent(values[name] ?? '') : whole,
  )
}
