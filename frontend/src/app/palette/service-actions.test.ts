import { expect, test } from 'vitest'
import { actionsIn } from './service-actions'

test.each([
  ['move', [['Move % to another cluster', '']]],
  ['Move orders', [['Move % to another cluster', 'orders']]],
  ['create a standby of orders', [['Create a standby of %', 'orders']]],
  ['orders rotat', [['Rotate the passwords of %', 'orders']]],
  ['change password', [['Rotate the passwords of %', '']]],
  ['add a custom domain', [['Share % under a domain', '']]],
  ['roll back shop', [['Roll back %', 'shop']]],
  [
    'passwords',
    [
      ['Rotate the passwords of %', ''],
      ['Connect to %', ''],
    ],
  ],
  ['mo', []],
  ['orders', []],
])('"%s" names %j', (text, expected) => {
  expect(actionsIn(text).map(({ action, rest }) => [action.label, rest])).toEqual(expected)
})
