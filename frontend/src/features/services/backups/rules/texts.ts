/** UI strings for the backups page. */
export const backupTexts = {
  off: (service: string) => `${service} has no backups`,
  noStore: (cluster: string) => `Backups go to an object store, and ${cluster} has none yet.`,
  noStorage: 'An owner sets the backup storage once, for the whole organization.',
  offer: 'Backups are taken each night, encrypted, and verified weekly. No pod restarts.',
  storage: 'All volume backups of the organization go here. New services with volumes are backed up from the start.',
  sameCluster: 'It serves only its own cluster, and is lost with it.',
  retention: 'All of two days, then 7 daily, 4 weekly and 6 monthly',
  recoveryKey: 'Keep it outside the portal: if the portal is lost, only this key opens the backups.',
  volumesRestored: (service: string, at: string) =>
    `A new service gets the data and values that ${service} had on ${at}. ${service} is not changed.`,
  noneYet: 'No backup yet',
  onRecord: 'Taken from the portal; scheduled ones are not listed here.',
  untouched: (service: string) =>
    'The backup is restored into a new service with the same plan and values, and its own passwords. ' +
    `${service} is not changed.`,
  needsLaterWrite: 'In your time zone. It needs a write after this time; if there was none, choose the latest state.',
}
