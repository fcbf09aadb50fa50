import { expect, test } from 'vitest'
import { obscuredOffset } from './focus-in-view'

test.each([
  ['between the bars', { top: 100, bottom: 140 }, 0],
  ['under the top bar', { top: 20, bottom: 60 }, -44],
  ['under the bar below', { top: 480, bottom: 520 }, 28],
  ['higher than what is free', { top: 100, bottom: 900 }, 36],
])('%s', (_, element, by) => {
  expect(obscuredOffset(element, 56, 500)).toBe(by)
})
