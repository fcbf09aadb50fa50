/** The sentences of the service pages. */
import { agreeing, listed } from '../../../lib/format'

export const serviceTexts = {
  whoMayScale: 'Owners and members can scale.',
  noAddress: 'Nothing that its chart installed has an address.',
  whoSeesCredentials: 'Owners and members of this organization can see them.',
  forwardsPort: 'It brings the service to a port of your machine while it runs.',
  othersBound: (names: string[]) => `${listed(names)} ${agreeing(names.length, 'is', 'are')} bound to it`,
  unbindFirst: (others: number) => {
    const them = agreeing(others, 'it', 'them')
    return (
      `and will not work without it. Uninstall ${them} first, ` +
      `or go on and bind ${them} to another service afterwards.`
    )
  },
  wrongHost: 'Type a domain name such as notes.example.org, without a path.',
  gatewayCertificate: 'The certificate is its own.',
  gatewayHosts: (hosts: string[]) => `It answers to ${hosts.join(', ')}.`,
  noMatch: (search?: string) => (search ? `No service matches “${search}”` : 'No service matches'),
  uninstalledList:
    'What was uninstalled. ' +
    'Data that was kept is found again when the same package is installed under the same name.',
  busy: 'Another operation is in progress.',
  leftOut: (why: string) => `Left out: ${why.charAt(0).toLowerCase()}${why.slice(1, -1)}`,
  stale: 'not checked recently',
  lastSeen: (cluster: string, verdict: string, at?: string) =>
    `${cluster} does not answer. The service was ${verdict}${at ? ` at ${at}` : ''} and is probably still running.`,
  changeRefused: 'This cannot be changed',
  nothingChanges: 'Nothing would change',
  started: (started: number, refused: number) =>
    refused === 0
      ? `All ${started} started.`
      : `${started} started, ${refused} ${agreeing(refused, 'was', 'were')} refused.`,
  asksFor: (sums: string[]) => `Asks for ${sums.join(', ')}`,
  updateAvailable: (version: string) => `Package ${version} is available`,
}
