/** UI strings for alerts and channels. */
import { count, formatList } from '../../../lib/format'

export const alertTexts = {
  sent: (channel: string) => `Sent to ${channel} at`,
  notSent: (channel: string, error: string) => `Not sent to ${channel}${error && `: ${error}`}`,
  fromPackage: 'alert rule of the package',
  sentTo: (channels: string[]) => `Failures are sent to ${formatList(channels)}.`,
  whoMayAct: 'Owners and members acknowledge and mute alerts.',
  noChannels: 'No notification channels yet',
  noName: 'Enter a name.',
  askOwners: (owners: string[]) =>
    owners.length > 0 ? `Ask ${formatList(owners, 'or')} to add or change one.` : 'Ask an owner to add or change one.',
  allAlerts: 'All alerts',
  clusters: (clusters: number) => count(clusters, 'cluster'),
  packages: (packages: number) => count(packages, 'package'),
  quiet: (from: string, to: string, zone?: string, person?: string | null) =>
    `quiet from ${from} to ${to} (${zone}${person ? `, for ${person}` : ''})`,
  testDelivered: 'Test delivered',
  acknowledged: (by?: string | null) => `Acknowledged${by ? ` by ${by}` : ''}`,
  fromAlertmanager: 'from Alertmanager',
  showAlertmanager: 'Show the alerts of your Alertmanager here',
}
