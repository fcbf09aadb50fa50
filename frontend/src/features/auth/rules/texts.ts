/** The sentences of signing in. */

export const authTexts = {
  noEmail: 'Enter your email address.',
  noPassword: 'Enter your password.',
}
