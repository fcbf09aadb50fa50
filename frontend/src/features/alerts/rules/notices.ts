/** Who was told of an alert: the last notice over each channel says how it stands. */
import type { Notice } from '../../../api/types'

/** The last notice over each channel, in the order in which the channels were first told. */
export const lastNotices = (notices: Notice[]): Notice[] => [
  ...new Map(notices.map((notice) => [notice.channel.id, notice])).values(),
]
