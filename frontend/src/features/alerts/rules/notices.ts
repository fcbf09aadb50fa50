/** Who was told of an alert: the last notice over each channel says how it stands. */
import type { AlertDetail, Notice } from '../../../api/types'

/** The last notice over each channel, in the order in which the channels were first told. */
export const lastNotices = (notices: Notice[]): Notice[] => [
  ...new Map(notices.map((notice) => [notice.channel.id, notice])).values(),
]

const usualWait = 120_000

/** Whether a message is likely on its way: the alert has just changed, and not every channel has got one. */
export const isBeingSent = ({ changed_at, notices }: AlertDetail, now: number): boolean =>
  now - Date.parse(changed_at) < usualWait &&
  (notices.length === 0 || lastNotices(notices).some((notice) => notice.state === 'waiting'))
