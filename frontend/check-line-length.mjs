/** Fails for lines that are too long: Biome wraps code, but neither comments nor strings. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const limit = 120
const generated = join('src', 'api', 'generated.ts')

for (const name of readdirSync('src', { recursive: true })) {
  const path = join('src', name)
  if (!/\.(tsx?|css)$/.test(path) || path === generated) continue
  for (const [index, line] of readFileSync(path, 'utf8').split('\n').entries()) {
    if (line.length <= limit) continue
    console.error(`${path}:${index + 1}: ${line.length} characters, at most ${limit} are allowed`)
    process.exitCode = 1
  }
}
