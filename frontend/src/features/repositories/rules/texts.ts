/** UI strings for the repositories page. */

export const repositoryTexts = {
  empty: 'No repositories yet',
  found: (message: string) => `Found: ${message}.`,
  refreshed: 'Refreshed',
  wellKnown: 'Well-known repositories',
  notOffered: (versions: number) => `${versions} not offered`,
}
