/** UI strings for the package page. */
import { count } from '../../../lib/format'

const clusterKinds: Record<string, string> = { ipv6: 'IPv6', openshift: 'OpenShift' }

export const packageTexts = {
  notChecked: 'Not checked yet:',
  optional: 'optional',
  stackOf: (members: number) => `Stack of ${count(members, 'service')}`,
  license: (name: string) => `Licence: ${name}`,
  members: 'What it installs',
  orNewer: (version: string) => `${version} or newer`,
  storage: 'Storage',
  storageClass: 'a storage class',
  unsupported: (kind: string, isAlways: boolean) =>
    `${clusterKinds[kind] ?? kind}${isAlways ? '' : ', with some plans or settings'}`,
  permissions: 'Permissions',
  oneNamespace: 'one namespace',
  fits: 'fits',
  needs: 'Requirements',
}

export const managementTexts = {
  title: 'What is managed',
  backups: {
    scheduled: 'On a schedule and on demand, once backup storage is set up.',
    on_demand: 'On demand, to an object store, once you turn them on.',
    procedure: 'On demand only. Keep a copy outside the cluster yourself.',
    none: 'The package takes no backups.',
  },
  failover: {
    automatic: (plans: string) => `Automatic with ${plans}.`,
    manual: (plans: string) => `Not automatic. With ${plans}, you switch over to a replica.`,
    none: () => 'The package has no failover.',
  },
  scaling: (components: string) => `${components}: you choose how many.`,
  onlyGrows: (components: string) => ` ${components} can only be added.`,
  partly: ' (partly)',
  noScaling: 'The package has no replica count to change.',
  ownAlerts: 'Sent when it is unhealthy and, on a cluster with monitoring, by the package’s alert rules.',
  healthAlerts: 'Sent when it is unhealthy.',
  updates: 'New versions are offered with a preview, or installed automatically if you choose.',
}

export const conformanceTexts = {
  title: 'Test results',
  how: (plan: string) =>
    `Tested by its provider on the ${plan} plan. A test client wrote throughout each test, and then looked for every ` +
    'acknowledged write.',
  outcomes: { passed: 'Passed', failed: 'Failed', not_checked: 'Not run' },
}
