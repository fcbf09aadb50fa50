/** UI strings for the metrics page. */
import { formatList } from '../../../../lib/format'

export const metricTexts = {
  unreachable: 'Monitoring is unreachable',
  notInstalled: 'No history yet',
  noData: 'No data yet',
  retrying: 'Monitoring is unreachable. Retrying.',
  volumeFull: (name: string, percent: number) => `${name} is ${percent} % full`,
  volumesFull: (names: string[], fullest: string, percent: number) =>
    `${formatList(names)} are nearly full; ${fullest} is at ${percent} %`,
  sharesDisk: (name: string) => `${name} (shares the node's disk)`,
  nodeDiskFull: (name: string, percent: number) => `${name} shares the node's disk, which is ${percent} % full`,
  cannotWrite: 'When it is full the service cannot write.',
  stoppedByFullVolume: 'A full volume has stopped a server',
  expandToRecover: 'It starts again once the volume has grown. A volume cannot shrink afterwards.',
  expandTo: (size: string) => `Expand to ${size}`,
  freeTheNode: 'This counts everything on that disk. Free space on the node: expanding the volume does not help.',
  range: (least: string, most: string) => `Min ${least}, max ${most}`,
  now: 'Now',
  cpu: 'CPU',
  memory: 'Memory',
  requested: (amount: string) => `${amount} requested`,
  moreVolumes: (others: number) => `${others} more volumes`,
  moreLines: (label: string, others: number) => `${label} and ${others} more`,
}
