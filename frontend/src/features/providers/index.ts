/** What other features use of providers. */
export { requestsQuery as listingRequestsQuery } from './api/listing'
