/** The sentences of the catalogue. */
import { count } from '../../../lib/format'

export const catalogTexts = {
  others: 'Others',
  members: (members: number) => count(members, 'service'),
}
