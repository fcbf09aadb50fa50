/** Cron expressions of the form "at this time on these days of the week", which the form edits without cron. */
import { twoDigits } from '../../../../lib/format'

export const weekdays = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun']

/** `days` are 1 for Monday to 7 for Sunday. */
export interface Weekly {
  time: string
  days: number[]
}

/** Null for an expression of any other form. */
export function readWeekly(cron: string): Weekly | null {
  const [, minute, hour, days] = /^(\d\d?) (\d\d?) \* \* (\*|1-5|[1-7](?:,[1-7])*)$/.exec(cron) ?? []
  if (!minute || !hour || !days) return null
  const listed = { '*': '1,2,3,4,5,6,7', '1-5': '1,2,3,4,5' }[days] ?? days
  return { time: `${twoDigits(Number(hour))}:${twoDigits(Number(minute))}`, days: listed.split(',').map(Number) }
}

export function weeklyCron({ time, days }: Weekly): string {
  const listed = [...days].sort().join(',')
  const short = { '1,2,3,4,5,6,7': '*', '1,2,3,4,5': '1-5' }[listed] ?? listed
  return `${time.split(':').map(Number).reverse().join(' ')} * * ${short}`
}
