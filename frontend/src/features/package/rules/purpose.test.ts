import { expect, test } from 'vitest'
import { purposeOf } from './purpose'

test('the purpose is the first real paragraph, without the sentence that introduces an example', () => {
  expect(purposeOf(['', 'CI', 'Runs your\napp. Give it an image:', 'Later.'])).toBe('Runs your app.')
  expect(purposeOf(['Install it like this, from the root of a checkout:'])).toBeUndefined()
})
