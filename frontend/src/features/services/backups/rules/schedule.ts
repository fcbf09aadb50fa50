/** Cron schedules in UTC; a daily one is shown and edited as a time of day. */
import { twoDigits } from '../../../../lib/format'

/** "03:00" for a schedule that runs once a day, else "". */
export function dailyTime(schedule: string): string {
  const [, minute, hour] = /^(\d\d?) (\d\d?) \* \* \*$/.exec(schedule) ?? []
  return minute && hour ? `${twoDigits(Number(hour))}:${twoDigits(Number(minute))}` : ''
}

/** The schedule that runs every day at a time such as "03:00". */
export const dailySchedule = (time: string): string => `${time.split(':').map(Number).reverse().join(' ')} * * *`

export function scheduleText(schedule: string): string {
  const time = dailyTime(schedule)
  return time ? `Every day at ${time} UTC` : `On the schedule ${schedule} (UTC)`
}
