import { expect, test } from 'vitest'
import { levelOf, levels, specOf } from './healing'

const playbooks = [
  { name: 'deleted_objects', title: '', modes: ['off', 'suggest', 'act'], default: 'act' },
  { name: 'changed_fields', title: '', modes: ['off', 'suggest', 'act'], default: 'suggest' },
  { name: 'lost_node', title: '', modes: ['off', 'suggest'], default: 'suggest' },
]

test('a level sets every playbook to a mode that it has', () => {
  expect(levels.map((level) => Object.values(specOf(level, playbooks)).join(' '))).toEqual([
    'act suggest suggest',
    'act act suggest',
    'suggest suggest suggest',
    'off off off',
  ])
})

test('a spec has the level that made it, and a mixed one has none', () => {
  expect(levels.map((level) => levelOf(specOf(level, playbooks), playbooks))).toEqual(levels)
  expect(levelOf({ deleted_objects: 'off', changed_fields: 'act', lost_node: 'off' }, playbooks)).toBeUndefined()
})
