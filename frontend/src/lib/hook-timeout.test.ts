import { expect, test } from 'vitest'
import { hookTimeoutBody, hookTimeoutError } from './hook-timeout'

test.each(['0', '-1', '1.5', '1e3', '10m', '86401'])('%s is no time limit', (text) => {
  expect(hookTimeoutError(text)).not.toBeNull()
})

test.each([
  ['', {}],
  [' 86400 ', { hook_seconds: 86400 }],
])('"%s" is sent as %o', (text, body) => {
  expect([hookTimeoutError(text), hookTimeoutBody(text)]).toEqual([null, body])
})
