/** What other features use of Home. */
export { overviewQuery } from './api/overview'
