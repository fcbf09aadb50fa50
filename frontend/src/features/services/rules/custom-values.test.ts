import { expect, test } from 'vitest'
import { customValues } from './custom-values'

test('custom values include user-supplied secrets but not generated ones', () => {
  const secret = { type: 'string', writeOnly: true }
  const schema = {
    type: 'object',
    $defs: { seed: { ...secret, 'x-form': { hidden: true, generate: 'seed' } } },
    properties: {
      auth: {
        type: 'object',
        properties: { password: { ...secret, 'x-form': { generate: 'password' } }, seed: { $ref: '#/$defs/seed' } },
      },
      store: { type: 'object', properties: { key: { ...secret, 'x-form': { order: 1 } } } },
    },
  }
  const mask = { $secret: true }
  expect(
    customValues(
      { auth: { password: mask, seed: mask }, store: { key: mask, bucket: 'a' }, labels: {}, replicas: 3 },
      schema,
    ),
  ).toEqual({ store: { key: mask, bucket: 'a' }, labels: {}, replicas: 3 })
})
