/** The sentences of the account pages. */

export const accountTexts = {
  revoking: 'Requests that use this token will be refused. This cannot be undone.',
}
