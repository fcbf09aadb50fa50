/** UI strings for sign-in. */

export const authTexts = {
  noEmail: 'Enter your email address.',
  noPassword: 'Enter your password.',
}
