import { expect, test } from 'vitest'
import type { PackageCard } from '../../../api/types'
import { fieldsOf } from '../../../lib/form/fields'
import { isTaken, offersOf, type Surroundings } from './offers'

const takes = (accepts: string) => ({ type: 'string', 'x-form': { widget: 'bindingRef', accepts } })
const fields = fieldsOf({
  properties: { bindings: { properties: { database: takes('sql'), cache: takes('redis'), app: takes('http') } } },
})
const running = (service: string, type: string) => ({ service, type, package: type, title: type, secret: service })
const cards = ['redis', 'sql'].map((type) => ({ title: type, binding_type: type }) as PackageCard)
const offers = (given: Partial<Surroundings>) =>
  offersOf(fields, {
    ...{ name: 'shop', package: 'http', values: {}, neighbours: [], isInEnvironment: true, needs: [], cards },
    ...given,
  })
const taken = (given: Partial<Surroundings>, choices = {}) =>
  offers(given).flatMap((offer) => (isTaken(offer, choices) ? [offer.name] : []))
const needs = ['bindings.database']

test('what the source needs is added, unless it is there or the values name one', () => {
  expect(taken({ needs, isInEnvironment: false })).toEqual(['shop-database'])
  expect(taken({ needs, isInEnvironment: false, neighbours: [running('orders', 'sql')] })).toEqual(['orders'])
  expect(offers({ needs, values: { bindings: { database: 'other' } } })).toEqual([])
  expect(taken({ needs }, { 'bindings.database': '' })).toEqual([])
})

test('only in an environment are the neighbours bound without being needed', () => {
  const neighbours = [running('sessions', 'redis')]
  expect(taken({ neighbours })).toEqual(['sessions'])
  expect(offers({ neighbours, isInEnvironment: false })).toEqual([])
})

test('another app and one of two databases are offered, but bound only by choice', () => {
  const neighbours = [running('a', 'sql'), running('b', 'sql'), running('api', 'http')]
  expect([offers({ neighbours }).length, taken({ neighbours })]).toEqual([3, []])
  expect(taken({ neighbours }, { 'bindings.database': 'b' })).toEqual(['b'])
})
