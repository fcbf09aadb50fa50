/** UI strings for the stack page. */
import { count, formatList, pluralize } from '../../../lib/format'

export const stackTexts = {
  uninstalled: 'This stack is uninstalled',
  stopInOrder: (names: string[]) =>
    `${formatList(names)} ${pluralize(names.length, 'stops', 'stop')} in this order, ` +
    'and clients lose their connection.',
  planned: 'Not installed yet',
  memberUninstalled: 'Uninstalled',
  desired: (plan: string, services: number) => `${plan}, ${count(services, 'service')}`,
}
