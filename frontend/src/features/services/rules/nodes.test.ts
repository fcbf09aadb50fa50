import { costSentence, lagText, nodeText } from './nodes'
import { serviceTexts } from './texts'

test.each([
  [null, ''],
  [{ value: 0, unit: 'bytes' }, serviceTexts.upToDate],
  [{ value: 5_242_880, unit: 'bytes' }, serviceTexts.behind('5 MiB')],
  [{ value: 1, unit: 'seconds' }, serviceTexts.behind('1 second')],
  [{ value: 1234.56, unit: 'records' }, serviceTexts.behind('1,234.6 records')],
] as const)('replication lag: %o', (lag, words) => {
  expect(lagText(lag)).toBe(words)
})

test('a pod shows its role and lag, or why they are unavailable', () => {
  expect(nodeText({ role: 'leader', lag: { value: 0, unit: 'seconds' }, problem: '' })).toBe(
    `leader · ${serviceTexts.upToDate}`,
  )
  expect(nodeText({ role: null, lag: null, problem: 'It does not run.' })).toBe('It does not run.')
  expect(nodeText(undefined)).toBe('')
})

test('the resource requests of a service are one sentence', () => {
  expect(
    costSentence([
      { unit: 'cpu', each: '1', times: 3 },
      { unit: 'memory', each: '4 GiB', times: 3 },
      { unit: 'disk', each: '100 GiB', times: 3 },
    ]),
  ).toBe(serviceTexts.requests(['3 × 1 CPU', '3 × 4 GiB memory', '3 × 100 GiB disk']))
  expect(
    costSentence([
      { unit: 'cpu', each: '0.5', times: 1 },
      { unit: 'memory', each: '1 GiB', times: 2 },
    ]),
  ).toBe(serviceTexts.requests(['0.5 CPU', '2 × 1 GiB memory']))
  expect(
    costSentence([
      { unit: 'cpu', each: '0.5', times: 1 },
      { unit: 'memory', each: '1 GiB', times: 1 },
      { unit: 'cpu', each: '0.25', times: 3 },
    ]),
  ).toBe(serviceTexts.requests(['0.5 + 3 × 0.25 CPU', '1 GiB memory']))
  expect(costSentence([])).toBe('')
})
