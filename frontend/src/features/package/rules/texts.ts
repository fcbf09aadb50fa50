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
    scheduled: 'On a schedule and on demand, once there is a storage for them.',
    on_demand: 'On demand, to an object store, once you turn them on.',
    procedure: 'On demand only. Keep a copy outside the cluster yourself.',
    none: 'The package takes none.',
  },
  failover: {
    automatic: (plans: string) => `Automatic with ${plans}.`,
    manual: (plans: string) => `Not automatic. With ${plans}, you switch over to a replica.`,
    none: () => 'The package declares none.',
  },
  scaling: (components: string) => `${components}: you choose how many.`,
  onlyGrows: (components: string) => ` ${components} can only be added.`,
  partly: ' (partly)',
  noScaling: 'The package declares none.',
  ownAlerts: 'When it is unhealthy and, on a cluster with monitoring, by the package’s own rules.',
  healthAlerts: 'When it is unhealthy.',
  updates: 'New versions are offered with a preview, or installed automatically if you choose.',
}

export const conformanceTexts = {
  title: 'What was tested',
  how: 'The provider’s own client wrote throughout each check, and then looked for every write that was acknowledged.',
  outcomes: { passed: 'Passed', failed: 'Failed', not_checked: 'Not checked' },
}
