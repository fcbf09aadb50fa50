/** UI strings for the backups page. */
import { count } from '../../../../lib/format'

export const backupTexts = {
  otherValues: 'Optional, as YAML. They are merged over the values that it inherits.',
  off: (service: string) => `${service} has no backups`,
  noStore: (cluster: string) => `Backups go to an object store, and ${cluster} has none yet.`,
  offer: 'Encrypted backups are taken every night, with a weekly test restore. No pod restarts.',
  retention: 'Every backup for 2 days, then 7 daily, 4 weekly and 6 monthly',
  continuousOffer:
    'Backups archive all writes, encrypted, so you can restore to any point in time. A test restore runs weekly.',
  continuous: 'Later writes are archived too. The latest restorable time is updated every ten minutes.',
  download: 'A dump of the current data, in the engine’s standard format. The download is recorded in the audit trail.',
  continuousRetention: (days?: number | null) => (days ? count(days, 'day') : 'Set by the package'),
  restarts: 'Its servers restart once, which closes their connections. Existing backups stay.',
  momentRestored: (service: string) =>
    `A new service gets the data, values and passwords that ${service} had at that time. ${service} is not changed.`,
  hooks:
    'A database may not open a copy of its files. With hooks, its export is backed up instead. They run with the ' +
    'image, variables and Secrets of its container: take passwords from those.',
  volumesRestored: (service: string, at: string) =>
    `A new service gets what ${at ? `the backup of ${at}` : 'the last backup'} holds, and the values of that time. ` +
    `${service} is not changed.`,
  overview: 'Whether each service is backed up, and whether its backup could be restored.',
  chooseOne: 'Choose the service whose backup becomes a new service.',
  noData: 'No service has volumes',
  nothingToRestore: 'There is no backup to restore',
  simulated: 'On a practice cluster no data is copied, and sizes and counts are simulated.',
  noneYet: 'No backup yet',
  onRecord: 'Taken from the portal; scheduled ones are not listed here.',
  untouched: (service: string) =>
    'The backup is restored into a new service with the same plan and values, and its own passwords. ' +
    `${service} is not changed.`,
  needsLaterWrite: 'In your time zone. It needs a write after this time; if there was none, choose the latest state.',
}
