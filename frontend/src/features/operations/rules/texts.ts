/** The sentences of the page of an operation. */

export const operationTexts = {
  cancelling:
    'It stops at the next safe point. Anything already created stays in the cluster and is listed on this page.',
  empty: 'No operations yet',
  noMatch: 'No operation matches',
  soFar: (taken: string, usual?: string) => `${taken} so far${usual ? `, usually about ${usual}` : ''}`,
  neverStarted: 'Did not start',
}
