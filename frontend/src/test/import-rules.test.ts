/** The import rules in biome.jsonc reject the forbidden imports and no others. */
import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { expect, test } from 'vitest'

const refused = [
  ['src/api/a.ts', '../lib/format'],
  ['src/lib/a.ts', '../components/button'],
  ['src/lib/form/a.ts', '../../features/home/api/overview'],
  ['src/components/a.ts', '../features/home/api/overview'],
  ['src/components/schema-form/a.ts', '../../app/keys'],
  ['src/features/home/a.ts', '../clusters/clusters-page'],
  ['src/features/home/b.ts', '../../app/keys'],
  ['src/features/home/rules/a.ts', '../../clusters/rules/room'],
  ['src/features/home/rules/b.ts', '../../../features/clusters/clusters-page'],
  ['src/lib/circle-a.ts', './circle-b'],
  ['src/lib/circle-b.ts', './circle-a'],
]
const allowed = [
  ['src/lib/c.ts', '../api/client'],
  ['src/components/c.ts', '../lib/form/values'],
  ['src/features/home/c.ts', './rules/attention'],
  ['src/features/home/d.ts', '../clusters'],
  ['src/features/home/rules/c.ts', '../api/overview'],
  ['src/features/home/rules/d.ts', '../../../lib/form/values'],
]

/** The files in which the linter finds a wrong import. */
function filesWithFindings(samples: string[][]): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'import-rules-'))
  try {
    copyFileSync('biome.jsonc', join(folder, 'biome.jsonc'))
    for (const [file = '', source] of samples) {
      mkdirSync(dirname(join(folder, file)), { recursive: true })
      writeFileSync(join(folder, file), `import { x } from '${source}'\n\nexport const y = x\n`)
    }
    const rules = ['--only=style/noRestrictedImports', '--only=suspicious/noImportCycles']
    const { stdout } = spawnSync(resolve('node_modules/.bin/biome'), ['lint', ...rules, '--reporter=github'], {
      cwd: folder,
      encoding: 'utf8',
    })
    return samples.flatMap(([file = '']) => (stdout.includes(`${file},`) ? [file] : []))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

test('imports that break the layer order, cross features or form a cycle are refused', () => {
  expect(filesWithFindings([...refused, ...allowed])).toEqual(refused.map(([file]) => file))
})
