import { expect, test } from 'vitest'
import { firstSentence } from './sentences'

test.each([
  ['Created at the first start.', ''],
  ['A minor upgrade (18.6 to 18.7) is a restart.', '17 to 18 is a guided upgrade. It takes longer.'],
  ['A class, e.g. Fast.', 'Empty: the default.'],
  ['No full stop', ''],
])('the first sentence is "%s"', (first, rest) => {
  expect(firstSentence(`${first} ${rest}`)).toEqual([first, rest])
})

test('a paragraph ends a sentence that has no full stop', () => {
  expect(firstSentence('Pod labels\n\nref: the manual')).toEqual(['Pod labels', 'ref: the manual'])
})
