/** The sentences of the cluster pages. */
import { agreeing, count } from '../../../lib/format'

export const clusterTexts = {
  practice: 'This is a practice cluster: simulated, nothing really runs, and nothing is charged.',
  waiting: 'Waiting for your cluster…',
  commandExpired: 'The command has expired',
  silent: (name: string) => `${name} does not answer`,
  noPodFits: 'No further pod fits now.',
  largestPod: (cpu: string, memory: string) => `The largest single pod that fits now: ${cpu} and ${memory}.`,
  allAnswer: (all: number) => `${count(all, 'cluster')}, ${agreeing(all, 'it answers', 'all of them answer')}.`,
  noneAnswers: (all: number) =>
    `${count(all, 'cluster')}, ${agreeing(all, 'it does not answer', 'none of them answers')}.`,
  someAnswer: (some: number, all: number) =>
    `${count(all, 'cluster')}, ${some} of them ${agreeing(some, 'answers', 'answer')}.`,
  whileSilent: 'Services keep running on a cluster that does not answer, but they cannot be monitored or changed.',
  mayBeOff: (time: string) => `the portal may be off for ${time}`,
  kubeconfigRead: (host: string, user: string | undefined, credential: string) =>
    `Read: server ${host}${user ? `, user ${user}` : ''}, ` +
    `by ${credential === 'token' ? 'token' : 'client certificate'}.`,
  leftOut: (keys: string[]) => `Left out: ${keys.join(', ')}.`,
  balancerNotAsked: 'Nobody has asked this cluster for one yet',
  withoutIngress: 'Web services are reached by port-forward',
  measured: 'Use of CPU and memory is measured',
  withoutGpu: 'GPU services do not fit here',
  empty: 'No cluster yet',
  kubeconfigTooLarge: 'This is larger than 1 MiB. A kubeconfig is a few kilobytes: choose the right file.',
  goodFor: (time: string) => `good for ${time}`,
}
