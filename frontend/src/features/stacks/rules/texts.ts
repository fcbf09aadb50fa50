/** The sentences of the stack page. */
import { listed } from '../../../lib/format'

export const stackTexts = {
  uninstalled: 'This stack is uninstalled',
  stopInOrder: (names: string[]) =>
    `${listed(names)} ${names.length === 1 ? 'stops' : 'stop'} in this order, and clients lose their connection.`,
}
