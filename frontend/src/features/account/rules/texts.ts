/** UI strings for the account pages. */

export const accountTexts = {
  revoking: 'Requests that use this token will be refused. This cannot be undone.',
  noTokens: 'No tokens yet. A token gives the command line or a pipeline the same access as you.',
}
