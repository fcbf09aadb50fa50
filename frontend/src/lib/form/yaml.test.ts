/** The editor reads values as Helm does: the same cases apply to the CLI, the API and the catalogue. */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { Values } from '../../api/types'
import { parseYaml } from './yaml'

interface Case {
  name: string
  text: string
  values?: Values
  line?: number
}
const { files } = JSON.parse(readFileSync(resolve(process.cwd(), '../tests/support/helm_values.json'), 'utf8')) as {
  files: Case[]
}

describe('values files', () => {
  test.each(files.filter((each) => each.values))('$name', ({ text, values }) => {
    expect(parseYaml(text)).toEqual({ ok: true, values })
  })
  test.each(files.filter((each) => !each.values))('$name is refused with its line', ({ text, line }) => {
    const parsed = parseYaml(text)
    expect(parsed.ok).toBe(false)
    if (line && !parsed.ok) expect(parsed.errors[0]?.line).toBe(line)
  })
})

test('an environment variable keeps its spelling', () => {
  const values = { env: { VERSION: '1.10', N: 'no', PORT: 80, EMPTY: null, enabled: false }, size: 1.1 }
  const text = 'env: {VERSION: 1.10, N: no, PORT: 80, EMPTY: null, enabled: no}\nsize: 1.10'
  expect(parseYaml(text)).toEqual({ ok: true, values })
})
