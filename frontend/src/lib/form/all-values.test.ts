import { describe, expect, it } from 'vitest'
import { filterFields, otherValues } from './all-values'

const schema = {
  'x-all-values': true,
  properties: {
    replicas: { default: 1, 'x-form': { order: 1 } },
    probe: { properties: { delay: { default: 5, description: 'Seconds before the first check' } } },
    token: { writeOnly: true },
  },
}

describe('all values of a chart', () => {
  it('are those that the form does not ask for, with their paths as titles', () => {
    const found = otherValues(schema)
    expect(found.map((field) => [field.title, field.secret])).toEqual([
      ['probe.delay', false],
      ['token', true],
    ])
    expect(otherValues({ ...schema, 'x-all-values': undefined })).toEqual([])
  })
  it('are matched by all search words, and stay listed while modified', () => {
    const found = otherValues(schema)
    const paths = (search: string) => filterFields(found, search, (path) => path === 'token').map((field) => field.path)
    expect(paths('first seconds')).toEqual(['probe.delay'])
    expect(paths('delay nothing')).toEqual([])
    expect(paths('')).toEqual(['token'])
  })
})
