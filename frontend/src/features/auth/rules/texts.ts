/** UI strings for sign-in. */

export const authTexts = {
  noEmail: 'Enter your email address.',
  noPassword: 'Enter your password.',
  firstAccount:
    "The first administrator's password was shown when the portal started for the first time. " +
    'Other people join by invitation.',
  linking: (email: string, provider: string) =>
    `${email} has an account here. Sign in to it to finish signing in with ${provider}. ` +
    'If you cannot, ask an administrator for a reset link.',
  expired: {
    code: 'sso.failed',
    title: 'Single sign-on failed',
    detail: 'This sign-in has expired, or began in another browser. Start again.',
  },
}
