/** Who was notified of an alert: the last notice per channel gives the delivery status. */
import type { Notice } from '../../../api/types'

/** The last notice per channel, in the order the channels were first notified. */
export const lastNotices = (notices: Notice[]): Notice[] => [
  ...new Map(notices.map((notice) => [notice.channel.id, notice])).values(),
]
