import { expect, test } from 'vitest'
import { actionsIn } from './service-actions'

test.each([
  ['move', [['Move % to another cluster', '']]],
  ['Move orders', [['Move % to another cluster', 'orders']]],
  ['create a standby of orders', [['Create a standby of %', 'orders']]],
  ['orders rotat', [['Rotate the passwords of %', 'orders']]],
  ['change password', [['Rotate the passwords of %', '']]],
  ['add a custom domain', [['Expose % on a domain', '']]],
  ['roll back shop', [['Roll back %', 'shop']]],
  [
    'passwords',
    [
      ['Rotate the passwords of %', ''],
      ['Connect to %', ''],
    ],
  ],
  ['test restore orders', [['Backups of %', 'orders']]],
  ['run a drill', [['Backups of %', '']]],
  ['approve prices', [['Versions of %', 'prices']]],
  ['sign off prices', [['Versions of %', 'prices']]],
  ['go live', [['Versions of %', '']]],
  ['promote standby', [['Availability of %', '']]],
  ['take over', [['Availability of %', '']]],
  ['scheduled maintenance', [['Availability of %', '']]],
  ['upkeep', [['Availability of %', '']]],
  ['share', [['Expose % on a domain', '']]],
  ['mo', []],
  ['orders', []],
])('"%s" names %j', (text, expected) => {
  expect(actionsIn(text).map(({ action, rest }) => [action.label, rest])).toEqual(expected)
})
