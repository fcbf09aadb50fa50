import { expect, test } from 'vitest'
import { launchValues, readLaunch } from './launch'

test('a tag that looks like a number stays as it was written', () => {
  expect(readLaunch({ ref: 1.1, other: 'x' }, '?ref=1.10&other=x')).toEqual({ ref: '1.10' })
})

test('the start page stays inside the repository', () => {
  expect(launchValues({ path: '/../a b/#1?.ipynb' }).startPage).toBe('lab/tree/project/a%20b/%231%3F.ipynb')
})
