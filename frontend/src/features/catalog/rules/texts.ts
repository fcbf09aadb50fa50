/** UI strings for the catalogue. */
import { count } from '../../../lib/format'

export const catalogTexts = {
  successor: (successor: string) => `Use ${successor}`,
  trademarks: 'Names and logos are trademarks of their owners. Their use implies no endorsement.',
  members: (members: number) => count(members, 'service'),
}
