import type { OperationWorkload } from '../../../api/types'
import { operationTexts } from './texts'
import { workloadRows, workloadSentence } from './workloads'

const set = (over: Partial<OperationWorkload> = {}): OperationWorkload => ({
  kind: 'StatefulSet',
  name: 'broker',
  ready: 2,
  desired: 3,
  state: 'progressing',
  detail: 'broker-2: downloading apache/kafka',
  ...over,
})
const claim = (over: Partial<OperationWorkload> = {}): OperationWorkload => ({
  kind: 'PersistentVolumeClaim',
  name: 'data-broker-0',
  ready: 1,
  desired: 1,
  state: 'ready',
  detail: '',
  ...over,
})

test('a workload becomes a progress bar with its labels', () => {
  expect(workloadRows([set()])).toEqual([
    {
      key: 'StatefulSet/broker',
      name: 'broker',
      count: '2 of 3',
      percent: 66,
      label: operationTexts.workloadReady('broker', 2, 3),
      why: 'broker-2: downloading apache/kafka',
      complete: false,
    },
  ])
})

test('volumes share one row, which shows why the first pending one is waiting', () => {
  const rows = workloadRows([
    set(),
    claim(),
    claim({ name: 'data-broker-1', ready: 0, detail: 'waiting for a volume of class fast' }),
  ])
  expect(rows.map((row) => [row.name, row.count, row.why])).toEqual([
    ['broker', '2 of 3', 'broker-2: downloading apache/kafka'],
    [operationTexts.volumes(2), '1 of 2', 'waiting for a volume of class fast'],
  ])
})

test.each([
  ['nothing is seen', [], null],
  [
    'one of three is missing',
    [set()],
    { text: `${operationTexts.ready(2, 3)} broker: broker-2: downloading apache/kafka`, verdict: 'progressing' },
  ],
  ['all are ready', [set({ ready: 3, detail: '' })], { text: operationTexts.ready(3, 3), verdict: 'healthy' }],
  [
    'a volume holds it up',
    [set({ ready: 0, desired: 1, detail: '' }), claim({ ready: 0, detail: 'waiting for volume' })],
    { text: `${operationTexts.ready(0, 1)} data-broker-0: waiting for volume`, verdict: 'progressing' },
  ],
])('what is seen when %s', (_, given, expected) => {
  expect(workloadSentence(given)).toEqual(expected)
})

test('zero desired replicas count as complete, without a division by zero', () => {
  expect(workloadRows([set({ ready: 0, desired: 0 })])[0]).toMatchObject({ percent: 100, complete: true })
})
