/** UI strings for the backups page. */
export const backupTexts = {
  off: (service: string) => `${service} has no backups`,
  noStore: (cluster: string) => `Backups go to an object store, and ${cluster} has none yet.`,
  noneYet: 'No backup yet',
  onRecord: 'Taken from the portal; scheduled ones are not listed here.',
  untouched: (service: string) =>
    'The backup is restored into a new service with the same plan and values, and its own passwords. ' +
    `${service} is not changed.`,
  needsLaterWrite: 'In your time zone. It needs a write after this time; if there was none, choose the latest state.',
}
