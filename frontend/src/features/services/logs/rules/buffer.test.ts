import { expect, test } from 'vitest'
import type { LogLine } from '../../../../api/types'
import { indexAt, LogBuffer } from './buffer'
import { logTexts } from './texts'

const line = (text: string, second = 0, pod = 'db-0'): LogLine => ({
  time: `2026-12-23T15:40:${String(second).padStart(2, '0')}.000000000Z`,
  pod,
  container: 'db',
  level: '',
  text,
})
const batch = (...lines: LogLine[]) => ({ lines, skipped: 0, gaps: [] })
const texts = (buffer: LogBuffer) => buffer.rows.map((row) => row.text)

test('while following, the buffer keeps the newest lines within both limits', () => {
  const buffer = new LogBuffer('', { lines: 3, characters: 10 })
  buffer.add(batch(line('1'), line('2'), line('3'), line('4')))
  buffer.trim()
  expect(texts(buffer)).toEqual(['2', '3', '4'])
  expect(buffer.hasDropped).toBe(true)
  buffer.add(batch(line('123456789')))
  buffer.trim()
  expect(texts(buffer)).toEqual(['4', '123456789'])
  buffer.add(batch(line('longer than the limit')))
  buffer.trim()
  expect(texts(buffer)).toEqual(['longer than the limit'])
})

test('while paused, the buffer fills up, and trimming frees it again', () => {
  const buffer = new LogBuffer('', { lines: 2, characters: 100 })
  buffer.add(batch(line('1'), line('2'), line('3')))
  expect(buffer.isFull).toBe(false)
  buffer.add(batch(line('4')))
  expect(buffer.isFull).toBe(true)
  buffer.trim()
  expect(buffer.isFull).toBe(false)
  expect(texts(buffer)).toEqual(['3', '4'])
})

test('rows keep their numbers when older ones are dropped', () => {
  const buffer = new LogBuffer('', { lines: 2, characters: 100 })
  buffer.add(batch(line('1'), line('2'), line('3')))
  buffer.trim()
  expect([buffer.indexOf(0), buffer.indexOf(1), buffer.indexOf(2), buffer.indexOf(3)]).toEqual([-1, 0, 1, -1])
  expect(buffer.last).toBe(2)
})

test('matches follow new lines, dropped lines and another search', () => {
  const buffer = new LogBuffer('', { lines: 3, characters: 100 })
  buffer.search('err')
  buffer.add(batch(line('Error 1'), line('fine'), line('ERR 2')))
  expect(buffer.matches).toEqual([0, 2])
  buffer.add(batch(line('fine too'), line('no err')))
  buffer.trim()
  expect(buffer.matches).toEqual([2, 4])
  buffer.search('fine')
  expect(buffer.matches).toEqual([3])
  buffer.search('')
  expect(buffer.matches).toEqual([])
})

test('skipped lines are reported in place and do not match a search', () => {
  const buffer = new LogBuffer()
  buffer.search('lines')
  buffer.add({ lines: [line('next')], skipped: 1200, gaps: ['db-0/db'] })
  expect(texts(buffer)).toEqual([logTexts.skipped(1200), logTexts.rotated(['db-0/db']), 'next'])
  expect(buffer.matches).toEqual([])
})

test('a timestamp resolves to the first line at or after it', () => {
  const buffer = new LogBuffer()
  buffer.add({ lines: [line('a', 1), line('b', 3)], skipped: 5, gaps: [] })
  expect(indexAt(buffer.rows, '2026-12-23T15:40:02Z')).toBe(2)
  expect(indexAt(buffer.rows, '2026-12-23T15:40:03.000000000Z')).toBe(2)
  expect(indexAt(buffer.rows, '2026-12-23T15:41:00Z')).toBe(-1)
})

test('every container of every pod is a source of its own', () => {
  const buffer = new LogBuffer()
  buffer.add(batch(line('a'), line('b', 0, 'db-1'), line('c')))
  expect(buffer.sourceCount).toBe(2)
  expect(buffer.rows[0]?.source).toBe(buffer.rows[2]?.source)
  expect(buffer.rows[1]?.source).not.toBe(buffer.rows[0]?.source)
})
