/** What other features use of services. */
export { protectionQuery } from './api/protection'
