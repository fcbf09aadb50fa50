/** UI strings for the status page. */
import { count } from '../../../lib/format'

export const statusTexts = {
  fine: 'The portal is healthy.',
  noClusters: 'No cluster is connected.',
  listingRequests: (requests: number) => `${count(requests, 'package')} to review for listing`,
  title: 'Overview',
}
