/** The sentences of the metrics page. */
import { listed } from '../../../../lib/format'

export const metricTexts = {
  unreachable: 'The monitoring does not answer',
  notInstalled: 'No history yet',
  noData: 'No values yet',
  retrying: 'The monitoring does not answer, trying again.',
  volumeFull: (name: string, percent: number) => `${name} is ${percent} % full`,
  volumesFull: (names: string[], fullest: string, percent: number) =>
    `${listed(names)} are nearly full, ${fullest} by ${percent} %`,
  range: (least: string, most: string) => `Least ${least}, most ${most}`,
  now: 'Now',
  cpu: 'CPU',
  memory: 'Memory',
  requested: (amount: string) => `${amount} requested`,
  moreVolumes: (others: number) => `${others} more volumes`,
  moreLines: (label: string, others: number) => `${label} and ${others} more`,
}
