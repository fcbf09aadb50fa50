/** Formatting of numbers and times. */

const day = 86_400

/** "41 s", "6 min", "1 h 5 min", "3 days": a length of time in the largest fitting units. */
export function duration(seconds: number): string {
  const s = Math.max(0, Math.floor(seconds))
  if (s < 60) return `${s} s`
  if (s < 3600) {
    const rest = s % 60
    return s < 600 && rest ? `${Math.floor(s / 60)} min ${rest} s` : `${Math.floor(s / 60)} min`
  }
  if (s < day) {
    const minutes = Math.floor((s % 3600) / 60)
    return minutes && s < 6 * 3600 ? `${Math.floor(s / 3600)} h ${minutes} min` : `${Math.floor(s / 3600)} h`
  }
  const days = Math.floor(s / day)
  return days === 1 ? '1 day' : `${days} days`
}

/** Seconds between two instants; until now when `to` is missing. */
export function secondsBetween(from: string, to: string | null, now: number): number {
  return ((to ? Date.parse(to) : now) - Date.parse(from)) / 1000
}

/** "just now", "6 min ago", "3 days ago", then a date after 7 days. */
export function ago(at: string, now: number): string {
  const seconds = (now - Date.parse(at)) / 1000
  if (seconds < 10) return 'just now'
  if (seconds > 7 * day) return moment(at, now)
  return `${age(seconds)} ago`
}

/** One unit only: "6 min", "3 h", "2 days". */
export function age(seconds: number): string {
  const s = Math.max(0, Math.floor(seconds))
  if (s < 60) return `${s} s`
  if (s < 3600) return `${Math.floor(s / 60)} min`
  if (s < day) return `${Math.floor(s / 3600)} h`
  const days = Math.floor(s / day)
  return days === 1 ? '1 day' : `${days} days`
}

const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']
/** A part of a date or time with a leading zero. */
export const twoDigits = (n: number) => String(n).padStart(2, '0')

/** Today "14:02", this year "12 Nov", else "12 Nov 2025". */
export function moment(at: string, now: number): string {
  const date = new Date(at)
  const today = new Date(now)
  if (date.toDateString() === today.toDateString())
    return `${twoDigits(date.getHours())}:${twoDigits(date.getMinutes())}`
  const text = `${date.getDate()} ${months[date.getMonth()]}`
  return date.getFullYear() === today.getFullYear() ? text : `${text} ${date.getFullYear()}`
}

/** Today "14:02:09", this year "12 Nov 14:02:09", else with the year: for when seconds matter. */
export function instant(at: string, now: number): string {
  return new Date(at).toDateString() === new Date(now).toDateString() ? clock(at) : `${moment(at, now)} ${clock(at)}`
}

/** "14:02:09", for logs. */
export function clock(at: string): string {
  const date = new Date(at)
  return `${twoDigits(date.getHours())}:${twoDigits(date.getMinutes())}:${twoDigits(date.getSeconds())}`
}

/** Day and time of an instant: "14:02" today, else "12 Nov 14:02". */
export function dayAndTime(date: Date, now: number): string {
  const time = `${twoDigits(date.getHours())}:${twoDigits(date.getMinutes())}`
  return date.toDateString() === new Date(now).toDateString() ? time : `${moment(date.toISOString(), now)} ${time}`
}

const utc = /(\d\d:\d\d) UTC on (\d{1,2}) ([A-Z][a-z]{2})[a-z]*|(\d{1,2}) ([A-Z][a-z]{2}) (\d{4}) (\d\d:\d\d) UTC/g

/** A server message with its UTC times converted to the user's time zone. */
export function inLocalTime(text: string, now: number): string {
  return text.replace(
    utc,
    (
      match: string,
      time?: string,
      day?: string,
      month?: string,
      day2?: string,
      month2?: string,
      year?: string,
      time2?: string,
    ) => {
      const [hours, minutes] = (time ?? time2 ?? '').split(':').map(Number)
      const instantOf = (ofYear: number) =>
        new Date(Date.UTC(ofYear, months.indexOf(month ?? month2 ?? ''), Number(day ?? day2), hours, minutes))
      const thisYear = new Date(now).getUTCFullYear()
      // Without a year, assume the most recent such date.
      const date = year
        ? instantOf(Number(year))
        : instantOf(thisYear).getTime() > now + 86_400_000
          ? instantOf(thisYear - 1)
          : instantOf(thisYear)
      return Number.isNaN(date.getTime()) || (hours ?? 24) > 23 || (minutes ?? 60) > 59 ? match : dayAndTime(date, now)
    },
  )
}

const fullFormat = new Intl.DateTimeFormat(undefined, { dateStyle: 'full', timeStyle: 'long' })

/** The full timestamp with its zone, for tooltips. */
export function fullTime(at: string): string {
  return fullFormat.format(new Date(at))
}

/** "512 MiB", "7.8 GiB": binary units. Never rounded up. */
export function bytes(amount: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB']
  let value = amount
  let unit = 0
  while (value >= 1024 && unit < units.length - 1) {
    value /= 1024
    unit += 1
  }
  const shown = value >= 100 || Number.isInteger(value) ? Math.floor(value) : Math.floor(value * 10) / 10
  return `${shown} ${units[unit]}`
}

/** "0.25 cores", "1 core", "12.5 cores". */
export function cores(amount: number): string {
  const shown = amount < 1 ? Math.round(amount * 1000) / 1000 : Math.floor(amount * 10) / 10
  return `${shown} ${shown === 1 ? 'core' : 'cores'}`
}

/**
 * A plan's resource requests; "–" if unknown, or if nothing runs permanently and resources are only requested per run.
 */
export function amounts(requests: { cpu: number; memory: number; storage: number } | null): {
  cpu: string
  memory: string
  disk: string
} {
  if (!requests || (requests.cpu === 0 && requests.memory === 0))
    return { cpu: '–', memory: '–', disk: requests?.storage ? bytes(requests.storage) : '–' }
  return {
    cpu: cores(requests.cpu),
    memory: bytes(requests.memory),
    disk: requests.storage > 0 ? bytes(requests.storage) : 'none',
  }
}

/** "0.5 cores, 1 GiB memory, 8 GiB disk"; resources that a chart does not request are omitted. */
export function requestsText({ cpu, memory, storage }: { cpu: number; memory: number; storage: number }): string {
  const parts = [
    cpu > 0 && cores(cpu),
    memory > 0 && `${bytes(memory)} memory`,
    storage > 0 && `${bytes(storage)} disk`,
  ]
  return parts.filter(Boolean).join(', ')
}

/** "1 pod", "3 pods". */
export function count(n: number, one: string, many = `${one}s`): string {
  return `${n} ${pluralize(n, one, many)}`
}

/** The singular or plural form for a number: "is" for 1, "are" for any other. */
export function pluralize(n: number, one: string, many: string): string {
  return n === 1 ? one : many
}

/** "a", "a and b", "a, b and c"; or with another conjunction. */
export function formatList(names: string[], last: 'and' | 'or' = 'and'): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} ${last} ${names.at(-1)}`
}

/** Uppercases the first letter. */
export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** "5Gi" or "5368709120" → "5 GiB"; other formats are returned unchanged. */
export const sizeText = (size: string): string =>
  /^\d+$/.test(size) ? bytes(Number(size)) : size.replace(/^([\d.]+)([KMGTPE]i)$/, '$1 $2B')
