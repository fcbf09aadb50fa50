/** UI strings for the catalogue. */
import { count } from '../../../lib/format'

export const catalogTexts = {
  successor: (successor: string) => `Use ${successor}`,
  members: (members: number) => count(members, 'service'),
}
