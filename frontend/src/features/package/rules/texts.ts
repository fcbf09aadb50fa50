/** The sentences of the package page. */
import { count } from '../../../lib/format'

export const packageTexts = {
  notChecked: 'Not checked yet:',
  optional: 'may be left out',
  stackOf: (members: number) => `Stack of ${count(members, 'service')}`,
}
