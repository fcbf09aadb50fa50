/** UI strings for the service pages. */
import { count, formatList, pluralize } from '../../../lib/format'

export const serviceTexts = {
  whoMayScale: 'Owners, members and operators can scale.',
  noAddress: 'It exposes no address for clients.',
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
  uninstalledList: 'Uninstalled services. For 14 days they can be restored with their data, values and passwords.',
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
  addresses: { inside: 'Internal address', outside: 'External address' },
  foundAutomatically: 'found automatically',
  usedBy: 'Used by',
  upToDate: 'up to date',
  behind: (amount: string) => `${amount} behind`,
  follows: (service: string, channel: string) => `${service} follows ${channel || 'the newest version'}.`,
  notifiedOfUpdates: 'You are notified of updates and install them yourself.',
  updateLevels: {
    patch: 'Patch versions',
    minor: 'Minor and patch versions',
    rollouts: 'Versions that the provider rolls out',
  },
  noBackupBeforeUpdates: 'No backup is taken before an update: its backups are off.',
  dataKept: (cluster: string, namespace: string) => `Its data is retained in ${cluster}, namespace ${namespace}.`,
  localAccess: 'On your machine',
  worksInside: 'inside the cluster',
  selected: (services: number) => `${count(services, 'service')} selected`,
  requested: 'Requested',
  installed: 'Installed',
  rulesNeedMetrics: (rules: number) =>
    `${count(rules, 'rule')} ${pluralize(rules, 'is', 'are')} not evaluated while the metrics of the service are off.`,
  noRecentEvents: 'No notable events in the last 7 days.',
  noMonitoring: 'Graphs need monitoring on this cluster.',
  adviceStays: 'The amounts are saved as custom values, and stay when you change the plan.',
  whoMayApplyAdvice: 'Owners and members can apply it.',
  uptime: (percent: number, period: string, down: string) =>
    `Uptime ${percent} % ${period}${down && `, down for ${down}`}.`,
  lastDays: (days: number) => `in the last ${days} days`,
  observed: (time: string) => `Monitored for ${time} of that time.`,
  availabilityUnknown: 'Uptime is measured once it runs.',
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
  'tls-uri': 'With verified TLS',
  'pooled-uri': 'Through the pooler',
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

export const protectionTexts = {
  noBackups: 'No backups',
  backupsOff: 'If its volumes are lost, so is the data.',
  backupsNotOffered: 'Its package does not support backups by the portal.',
  noVolumes: 'It has no volumes to back up.',
  noneTaken: 'Only on demand, and none is on record.',
  lastBackup: (ago: string, limits: string) => `The last one was taken ${ago}. ${limits || 'There is no schedule.'}`,
  scheduled: (when: string) => `${when}. A failed backup raises no alert: check their list.`,
  failoverNotDeclared: 'This version of its package does not declare it.',
  noChannel: 'No working channel receives its alerts, so nobody is notified.',
  muted: 'Nobody is notified until the mute ends.',
  rulesNeedMonitoring: 'The alert rules of its package need monitoring.',
  channels: (channels: number) => `Sent to ${count(channels, 'channel')}.`,
  manualUpdates: (available?: string) =>
    available ? `${serviceTexts.updateAvailable(available)}.` : 'You install new versions yourself.',
  automaticUpdates: (which: string, window: string) => `${which}${window && `: ${window}`}.`,
}

export const copyTexts = {
  none: 'It has no volumes, so it can run on more clusters and be changed there in stages.',
  stages: 'A copy that becomes unhealthy is rolled back, and the change stops.',
  continue: 'The copies that lack the change get it, one after the other.',
  undo: 'The copies that have the change are rolled back. One that was edited manually since is left as it is.',
  replacesAll: (cluster: string) => `This change replaces all values, so it applies only to the copy on ${cluster}.`,
}
