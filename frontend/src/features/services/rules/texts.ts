/** UI strings for the service pages. */
import { count, formatList, pluralize } from '../../../lib/format'

export const serviceTexts = {
  whoMayScale: 'Owners and members can scale.',
  noAddress: 'None of its installed objects has an address.',
  whoSeesCredentials: 'Owners and members of this organization can see them.',
  forwardsPort: 'It forwards a local port to the service while it runs.',
  othersBound: (names: string[]) => `${formatList(names)} ${pluralize(names.length, 'is', 'are')} bound to it`,
  unbindFirst: (others: number) => {
    const them = pluralize(others, 'it', 'them')
    return (
      `and will not work without it. Uninstall ${them} first, ` +
      `or continue and bind ${them} to another service afterwards.`
    )
  },
  wrongHost: 'Enter a domain name such as notes.example.org, without a path.',
  gatewayCertificate: 'The Gateway provides the certificate.',
  gatewayHosts: (hosts: string[]) => `It serves ${hosts.join(', ')}.`,
  noMatch: (search?: string) => (search ? `No service matches “${search}”` : 'No service matches'),
  uninstalledList:
    'Uninstalled services. ' + 'Kept data is reused when the same package is installed under the same name.',
  busy: 'Another operation is in progress.',
  skipped: (why: string) => `Skipped: ${why.charAt(0).toLowerCase()}${why.slice(1, -1)}`,
  stale: 'not checked recently',
  lastSeen: (cluster: string, verdict: string, at?: string) =>
    `${cluster} is unreachable. The service was ${verdict}${at ? ` at ${at}` : ''} and is probably still running.`,
  changeRefused: 'This cannot be changed',
  nothingChanges: 'Nothing would change',
  started: (started: number, refused: number) =>
    refused === 0
      ? `All ${started} started.`
      : `${started} started, ${refused} ${pluralize(refused, 'was', 'were')} refused.`,
  requests: (sums: string[]) => `Requests ${sums.join(', ')}`,
  updateAvailable: (version: string) => `Package ${version} is available`,
  customValues: 'Custom values',
  versions: (server: string, version: string) => `${server}, package ${version}`,
  onNode: (node: string) => `node ${node}`,
  noNode: 'not scheduled yet',
  restarts: (restarts: number) => count(restarts, 'restart'),
  podsEnded: 'done',
  podsReady: (ready: number, desired: number) => `${ready} of ${desired} ready`,
  noPods: 'no pods',
  pods: (pods: number) => count(pods, 'pod'),
  podsOnNodes: (pods: number, nodes: number) => `${count(pods, 'pod')} on ${count(nodes, 'node')}`,
  podsInZones: (pods: number, nodes: number, zones: number) =>
    `${count(pods, 'pod')} on ${count(nodes, 'node')} in ${zones} zones`,
  objectsChange: (objects: number) => `${objects} ${pluralize(objects, 'object changes', 'objects change')}`,
  address: 'Address',
  inside: (cluster: string) => `inside ${cluster}`,
  outside: 'from outside',
  foundAutomatically: 'found automatically',
  usedBy: 'Used by',
  failed: (noun: string) => `${noun} failed`,
  inProgress: (noun: string) => `${noun} in progress`,
  idle: 'Nothing',
  last: (what: string, detail: string) =>
    `Last: ${what.charAt(0).toLowerCase()}${what.slice(1)}${detail ? `, ${detail}` : ''}`,
  upToDate: 'up to date',
  behind: (amount: string) => `${amount} behind`,
  follows: (service: string, channel: string) => `${service} follows ${channel || 'the newest version'}.`,
  notifiedOfUpdates: 'You are notified of updates and install them yourself.',
  dataKept: (cluster: string, namespace: string) =>
    `Its data is kept in ${cluster}, namespace ${namespace}: ` +
    'installing the same package under this name reuses it.',
  localAccess: 'On your machine',
  worksInside: 'inside the cluster',
  selected: (services: number) => `${count(services, 'service')} selected`,
  requested: 'requested',
  installed: 'installed',
}

/** What a plan does to an object. */
export const changeTexts = {
  create: 'Created',
  change: 'Changed',
  delete: 'Deleted',
  replace: 'Replaced',
}

/** Labels for common credential keys. */
export const credentialTexts: Record<string, string> = {
  username: 'User',
  password: 'Password',
  uri: 'Connection string',
  database: 'Database',
  host: 'Host',
  port: 'Port',
  'ca.crt': 'Certificate',
  jdbc_uri: 'JDBC URL',
  'jdbc-url': 'JDBC URL',
}

/** Labels for succeeded operations, by kind. */
export const pastTexts: Record<string, string> = {
  install: 'Installed',
  change: 'Changed',
  rollback: 'Rolled back',
  scale: 'Scaled',
  uninstall: 'Uninstalled',
  retry: 'Retried',
}
