/** The sentences of the service pages. */
import { agreeing, count, listed } from '../../../lib/format'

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
  ownValues: 'Own values',
  versions: (server: string, version: string) => `${server}, package ${version}`,
  onNode: (node: string) => `node ${node}`,
  noNode: 'not on a node yet',
  restarts: (restarts: number) => count(restarts, 'restart'),
  podsEnded: 'done',
  podsReady: (ready: number, desired: number) => `${ready} of ${desired} ready`,
  noPods: 'no pods',
  pods: (pods: number) => count(pods, 'pod'),
  podsOnNodes: (pods: number, nodes: number) => `${count(pods, 'pod')} on ${count(nodes, 'node')}`,
  podsInZones: (pods: number, nodes: number, zones: number) =>
    `${count(pods, 'pod')} on ${count(nodes, 'node')} in ${zones} zones`,
  objectsChange: (objects: number) => `${objects} ${agreeing(objects, 'object changes', 'objects change')}`,
  address: 'Address',
  inside: (cluster: string) => `inside ${cluster}`,
  outside: 'from outside',
  foundAutomatically: 'found automatically',
  usedBy: 'Used by',
  failed: (noun: string) => `${noun} failed`,
  inProgress: (noun: string) => `${noun} in progress`,
  doingNothing: 'Nothing',
  last: (what: string, detail: string) =>
    `Last: ${what.charAt(0).toLowerCase()}${what.slice(1)}${detail ? `, ${detail}` : ''}`,
  upToDate: 'up to date',
  behind: (amount: string) => `${amount} behind`,
  follows: (service: string, channel: string) => `${service} follows ${channel || 'the newest version'}.`,
  toldOfUpdates: 'You are told of updates and install them yourself.',
  dataKept: (cluster: string, namespace: string) =>
    `Its data is kept in ${cluster}, namespace ${namespace}: ` +
    'installing the same package under this name finds it again.',
  ownMachine: 'On your machine',
  worksInside: 'inside the cluster',
  selected: (services: number) => `${count(services, 'service')} selected`,
  askedFor: 'asked for',
  installed: 'installed',
}

/** What a plan does to an object. */
export const changeTexts = {
  create: 'Created',
  change: 'Changed',
  delete: 'Deleted',
  replace: 'Replaced',
}

/** What the usual keys of credentials are called. */
export const credentialTexts: Record<string, string> = {
  username: 'User',
  password: 'Password',
  uri: 'Connection string',
  database: 'Database',
  host: 'Host',
  port: 'Port',
  'ca.crt': 'Certificate',
  jdbc_uri: 'JDBC address',
  'jdbc-url': 'JDBC address',
}

/** What an operation that has succeeded is called, by its kind. */
export const pastTexts: Record<string, string> = {
  install: 'Installed',
  change: 'Changed',
  rollback: 'Rolled back',
  scale: 'Scaled',
  uninstall: 'Uninstalled',
  retry: 'Retried',
}
