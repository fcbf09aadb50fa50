/** The sentences of alerts and channels. */
import { listed } from '../../../lib/format'

export const alertTexts = {
  sent: (channel: string) => `Sent to ${channel} at`,
  notSent: (channel: string, error: string) => `Not sent to ${channel}${error && `: ${error}`}`,
  fromPackage: 'alert rule of the package',
  sentTo: (channels: string[]) => `A failure is sent to ${listed(channels)}.`,
  whoMayAct: 'Owners and members acknowledge and mute alerts.',
  noChannels: 'Nobody is told of a failure yet',
  noName: 'Enter a name.',
  askOwners: (owners: string[]) =>
    owners.length > 0 ? `Ask ${listed(owners, 'or')} to add or change one.` : 'Ask an owner to add or change one.',
}
