import { expect, test } from 'vitest'
import { placed } from '../../../test/project'
import { layOut, MOST_DRAWN, narrowed, type Placed } from './graph'

const uses = (name: string, ...bound_to: string[]) => placed(name, { bound_to })

function shape(services: Placed[]) {
  const { drawings, others } = layOut(services)
  return {
    drawings: drawings.map((columns) => columns.map((column) => column.map(({ id }) => id).join(' '))),
    others: others.map(({ id }) => id),
  }
}

test('a service stands to the right of all that use it, and each group is drawn on its own', () => {
  const services = [
    uses('api', 'db'),
    uses('cache'),
    uses('db'),
    uses('lone'),
    uses('web', 'api', 'db'),
    uses('x', 'cache'),
  ]
  expect(shape(services)).toEqual({
    drawings: [
      ['web', 'api', 'db'],
      ['x', 'cache'],
    ],
    others: ['lone'],
  })
})

test('what nobody uses stands next to what it uses', () => {
  const services = [uses('api', 'db'), uses('db'), uses('web', 'api'), uses('worker', 'db')]
  expect(shape(services).drawings).toEqual([['web', 'api worker', 'db']])
})

test('a stack is one box, which has the bindings that leave it', () => {
  const stack = { id: 'lake', name: 'lake' }
  const members = [placed('lab', { stack, bound_to: ['files', 'db'] }), placed('files', { stack })]
  expect(shape([...members, uses('db'), uses('web', 'files')]).drawings).toEqual([['web', 'lake', 'db']])
})

test('services that are bound in a circle are all placed', () => {
  expect(shape([uses('db'), uses('a', 'b'), uses('b', 'a', 'db')]).drawings).toEqual([['a', 'b', 'db']])
})

test('a group that is too large is not drawn until a filter narrows it', () => {
  const services = [uses('db'), ...Array.from({ length: MOST_DRAWN }, (_, i) => uses(`app-${i}`, 'db'))]
  expect(shape(services).others).toHaveLength(MOST_DRAWN + 1)
  expect(shape(narrowed(services, 'APP-23', false))).toEqual({ drawings: [['app-23', 'db']], others: [] })
})
