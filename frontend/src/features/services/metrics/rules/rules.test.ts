import type { MetricPanel, MetricSeries } from '../../../../api/types'
import { readTimeSpan, selectedSpan, spanQuery } from '../../../../lib/time-span'
import { linesOf } from './lines'
import { isOffScale, scaleOf } from './scale'
import { markAt, screenReaderText, sentence, summaryOf } from './summary'
import { metricTexts } from './texts'
import { axisLabel, formatValue } from './units'
import { fullNodeDisk, fullVolumes, usageLines } from './usage'
import { pollInterval } from './view'

const GiB = 1024 ** 3
const series = (label: string, values: (number | null)[], limit = false): MetricSeries => ({ label, values, limit })
const panel = (unit: MetricPanel['unit'], ...all: MetricSeries[]): MetricPanel => ({
  id: 'p',
  title: 'P',
  help: '',
  kind: 'line',
  unit,
  series: all,
  problem: '',
})

test.each([
  [412, 'count', '412'],
  [0.25, 'count', '0.25'],
  [9999, 'count', '9999'],
  [9999.7, 'count', '10k'],
  [82_341, 'perSecond', '82.3k /s'],
  [999_999, 'count', '1M'],
  [0, 'seconds', '0 s'],
  [0.0213, 'seconds', '21.3 ms'],
  [75, 'seconds', '1 min 15 s'],
  [99.99, 'percent', '99.9 %'],
  [38, 'percent', '38 %'],
  [1.5 * GiB, 'bytes', '1.5 GiB'],
  [2048, 'bytesPerSecond', '2 KiB/s'],
  [1, 'cores', '1 core'],
  [null, 'cores', '–'],
] as const)('%s %s is formatted as "%s"', (value, unit, words) => {
  expect(formatValue(value, unit)).toBe(words)
})

test.each([
  [0.25, 'cores', '0.25'],
  [512 * 1024 ** 2, 'bytes', '512 MiB'],
  [50, 'percent', '50 %'],
  [8200, 'perSecond', '8200'],
] as const)('%s %s beside an axis is "%s"', (value, unit, words) => {
  expect(axisLabel(value, unit)).toBe(words)
})

test('more than four series are drawn as highest, median and lowest, and a gap stays a gap', () => {
  const many = [1, 2, 3, 4, 9].map((n) => series(`pod-${n}`, [n, null, n * 2]))
  expect(linesOf(panel('count', ...many)).map(({ label, values }) => [label, values])).toEqual([
    ['highest', [9, null, 18]],
    ['median', [3, null, 6]],
    ['lowest', [1, null, 2]],
  ])
})

test('series differ by dash; equal limits of several pods are one line', () => {
  const lines = linesOf(
    panel(
      'bytes',
      series('a', [1]),
      series('b', [2]),
      series('Size of x', [9], true),
      series('Size of y', [9], true),
      series('Size of z', [8], true),
    ),
  )
  expect(lines.map(({ label, hue }) => [label, hue])).toEqual([
    ['a', 1],
    ['b', 2],
    [metricTexts.moreLines('Size of x', 1), 0],
    ['Size of z', 0],
  ])
  expect(new Set(lines.map(({ dash }) => dash.join())).size).toBe(4)
})

test.each([
  ['cores', [0.3, null, 0.55], { from: 0, to: 0.6 }],
  ['bytes', [700 * 1024 ** 2], { from: 0, to: 800 * 1024 ** 2 }],
  ['count', [0, 0], { from: 0, to: 2 }],
  ['percent', [97, 99.5], { from: 80, to: 100 }],
  ['percent', [20, 99.5], { from: 0, to: 100 }],
  ['percent', [3], { from: 0, to: 4 }],
] as const)('the scale of %s %j is round', (unit, values, scale) => {
  expect(scaleOf(linesOf(panel(unit, series('a', [...values]))), unit)).toEqual(scale)
})

test('a scale grows at once and does not shrink; a limit far above the values is left out', () => {
  const lines = linesOf(
    panel('cores', series('a', [0.1]), series('Requested', [0.2], true), series('Limit', [8], true)),
  )
  expect(lines.map((line) => isOffScale(line, lines))).toEqual([false, false, true])
  expect(scaleOf(lines, 'cores')).toEqual({ from: 0, to: 0.2 })
  expect(scaleOf(lines, 'cores', { from: 0, to: 1 })).toEqual({ from: 0, to: 1 })
})

test('the summary gives the latest, minimum and maximum values', () => {
  const times = [600, 630, 660]
  const two = panel(
    'cores',
    series('a', [0.1, 0.2, 0.3]),
    series('b', [0.5, 0.6, null]),
    series('Limit', [9, 9, 9], true),
  )
  const summary = summaryOf(two)
  expect(summary && sentence(summary, two, times, 661_000)).toEqual({
    newest: `${metricTexts.now} 0.3 cores`,
    isNow: true,
    range: metricTexts.range('0.1 cores', '0.6 cores'),
  })
  expect(summary && sentence(summary, two, times, 9_000_000)).toMatchObject({ isNow: false })
  expect(summaryOf(panel('cores', series('a', [null, null])))).toBeNull()
  expect(screenReaderText(linesOf(two), two, 660, 2, 661_000)).toMatch(
    /^\d\d:11: a 0.3 cores, b no value, Limit 9 cores$/,
  )
})

test('a mark is found near its time only', () => {
  const mark = { time: 100, kind: 'operation', title: 'Scaled', severity: 'info', operation: 'o1' } as const
  expect(markAt([{ ...mark, time: 90 }, mark], 104, 5)).toBe(mark)
  expect(markAt([mark], 106, 5)).toBeNull()
})

test('the URL specifies a relative range or an absolute time span', () => {
  const part = { from: '2026-12-23T14:00:00Z', to: '2026-12-23T15:00:00Z' }
  expect(readTimeSpan({ range: '6h', from: 'x', other: 1 })).toEqual({ range: '6h' })
  expect(readTimeSpan({ range: 'toString' })).toEqual({})
  expect(readTimeSpan({ range: '24h', ...part })).toEqual({ range: '24h', ...part })
  expect(readTimeSpan({ from: part.to, to: part.from })).toEqual({})
  expect([spanQuery({}), spanQuery({ range: '7d' }), spanQuery({ range: '7d', ...part })]).toEqual([
    { range: '1h' },
    { range: '7d' },
    part,
  ])
  expect(selectedSpan({ range: '6h' }, 1_798_000_000.4, 1_798_000_600)).toEqual({
    range: '6h',
    from: '2026-12-23T04:26:40Z',
    to: '2026-12-23T04:36:40Z',
  })
  expect(selectedSpan({}, 100, 130)).toBeNull()
})

test('polling follows the sample interval and is off for a past time span', () => {
  expect(pollInterval({}, 'ready', 30)).toBe(30_000)
  expect(pollInterval({ range: '30d' }, 'ready', 10_800)).toBe(300_000)
  expect(pollInterval({}, 'no_data', 30)).toBe(15_000)
  expect(pollInterval({ from: 'a', to: 'b' }, 'ready', 30)).toBe(false)
})

test('usage has a bar when there is a limit', () => {
  const now = {
    cpu: { used: 0.2, requested: 0.5, limit: null },
    memory: { used: null, requested: GiB, limit: 2 * GiB },
    restarts: 0,
    volumes: [{ name: 'data-0', used: 7 * GiB, capacity: 8 * GiB }],
  }
  expect(usageLines(now)).toEqual([
    { title: metricTexts.cpu, text: `0.2 cores, ${metricTexts.requested('0.5 cores')}`, part: { used: 0.2, of: 0.5 } },
    { title: metricTexts.memory, text: metricTexts.requested('1 GiB'), part: null },
    { title: 'data-0', text: '7 GiB of 8 GiB', part: { used: 7 * GiB, of: 8 * GiB } },
  ])
  const volumes = [5, 1, 7, null, 3, 2].map((used, at) => ({ name: `data-${at}`, used, capacity: 8 }))
  expect(
    usageLines({ ...now, volumes })
      .slice(2)
      .map(({ title }) => title),
  ).toEqual(['data-2', 'data-0', 'data-4', metricTexts.moreVolumes(2)])
})

test('volumes are reported from 80 percent full, the fullest first', () => {
  const volume = (name: string, used: number | null) => ({ name, used, capacity: 100 })
  expect(fullVolumes([volume('a', 79.9), volume('b', null)])).toBeNull()
  expect(fullVolumes([volume('a', 80)])).toBe(metricTexts.volumeFull('a', 80))
  expect(fullVolumes([volume('a', 81), volume('b', 99.9)])).toBe(metricTexts.volumesFull(['b', 'a'], 'b', 99))
})

test('a full disk of a node is not called a full volume', () => {
  const volumes = [{ name: 'a', used: 85, capacity: 100, shares_disk: true }]
  expect([fullVolumes(volumes), fullNodeDisk(volumes)]).toEqual([null, metricTexts.nodeDiskFull('a', 85)])
})
