import { expect, test } from 'vitest'
import { arrow, type Frame } from './arrow'

const box = (left: number, top: number): Frame => ({ left, top, right: left + 200, bottom: top + 100 })
const HEAD = 'h8m-6 -5l6 5l-6 5'

test('an arrow to the next column is one curve', () => {
  const [from, to] = [box(0, 0), box(250, 116)]
  expect(arrow(from, to, [from, box(250, 0), to])).toBe(`M200 50C220 50 220 166 240 166${HEAD}`)
})

test('an arrow crosses a column between its boxes', () => {
  const [from, to] = [box(0, 30), box(500, 30)]
  const path = arrow(from, to, [from, box(250, 0), box(250, 116), to])
  expect(path).toBe(`M200 80C225 80 225 108 250 108H450C470 108 470 80 490 80${HEAD}`)
})

test('an arrow stays straight where no box is in its way', () => {
  const [from, to] = [box(0, 0), box(500, 0)]
  expect(arrow(from, to, [from, box(250, 200), to])).toContain('250 50H450')
})
