// Gives the tests in Python the app's sentences from their source (tests/support/wording.py).
// A line in, [module under src/, exported name, arguments], is answered by a line out, {text} or {error}.
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'

const require = createRequire(import.meta.url)
const ts = require('typescript')
const source = fileURLToPath(new URL('src', import.meta.url))
const compilerOptions = { module: 'commonjs', target: 'es2022', jsx: 'react-jsx' }
const loaded = new Map()

/** The exports of a module of the app, by its path without an ending. */
function load(path) {
  if (!loaded.has(path)) {
    const fileName = existsSync(`${path}.tsx`) ? `${path}.tsx` : `${path}.ts`
    const { outputText } = ts.transpileModule(readFileSync(fileName, 'utf8'), { fileName, compilerOptions })
    const imported = (name) => (name.startsWith('.') ? load(resolve(dirname(path), name)) : require(name))
    const exports = {}
    new Function('exports', 'require', outputText)(exports, imported)
    loaded.set(path, exports)
  }
  return loaded.get(path)
}

function answer([module, name, parameters]) {
  try {
    const found = name.split('.').reduce((value, key) => value?.[key], load(resolve(source, module)))
    const text = typeof found === 'function' ? found(...parameters) : found
    return typeof text === 'string' && text !== '' ? { text } : { error: 'it is no text' }
  } catch (error) {
    return { error: String(error) }
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  process.stdout.write(`${JSON.stringify(answer(JSON.parse(line)))}\n`)
}
