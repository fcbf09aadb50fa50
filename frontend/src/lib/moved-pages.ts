/** The former URLs of pages, which bookmarks and old messages still have. */

const moves: [RegExp, string][] = [
  [/^(\/o\/[^/]+)\/operations$/, '$1/activity/operations'],
  [/^(\/o\/[^/]+)\/people$/, '$1/settings/members'],
  [/^(\/o\/[^/]+)\/alerts\/channels$/, '$1/settings/channels'],
  [/^(\/o\/[^/]+)\/alerts$/, '$1/inbox'],
  [/^(\/o\/[^/]+)\/activity\/approvals$/, '$1/inbox/approvals'],
  [/^(\/o\/[^/]+\/services\/[^/]+\/settings)\/automation$/, '$1/plan'],
  [/^(\/o\/[^/]+)\/repositories$/, '$1/settings/repositories'],
  [/^\/o\/[^/]+\/account$/, '/account'],
  [/^(\/p\/[^/]+)\/installs$/, '$1/customers'],
  [/^\/status$/, '/admin/status'],
  [/^(\/admin)?\/approvals$/, '/admin/providers'],
]

/** The current path of a page that has moved; undefined for any other path. */
export function movedTo(pathname: string): string | undefined {
  const path = pathname.replace(/\/$/, '')
  const move = moves.find(([former]) => former.test(path))
  return move && path.replace(...move)
}
