/** The diff from a base, as YAML lines with "+", "-" and unchanged parents as context. */
import type { Json, Values } from '../../api/types'
import { isSecretPath } from './secrets'
import { isTree, sameJson } from './values'
import { yamlOf } from './yaml'

const hidden = '••••••'

function lines(sign: '+' | '-' | ' ', indent: number, key: string, value: Json): string[] {
  const text = yamlOf({ [key]: value }).trimEnd()
  return text.split('\n').map((line) => `${sign} ${' '.repeat(indent)}${line}`)
}

/**
 * Lines for every key of `user` that differs from `base`. Paths in `secrets` are masked. A null in `user` removes a
 * key.
 */
export function diffLines(base: Values, user: Values, secrets: string[] = [], indent = 0, prefix = ''): string[] {
  const result: string[] = []
  for (const [key, value] of Object.entries(user)) {
    const before = base[key]
    const path = prefix ? `${prefix}.${key}` : key
    if (isTree(value) && (isTree(before) || before === undefined) && Object.keys(value).length > 0) {
      const below = diffLines(isTree(before) ? before : {}, value, secrets, indent + 2, path)
      if (below.length > 0) result.push(`${before === undefined ? '+' : ' '} ${' '.repeat(indent)}${key}:`, ...below)
      continue
    }
    if (value !== null && sameJson(before, value)) continue
    const secret = isSecretPath(path, secrets)
    if (before !== undefined) result.push(...lines('-', indent, key, secret && before !== '' ? hidden : before))
    if (value !== null) result.push(...lines('+', indent, key, secret ? hidden : value))
  }
  return result
}
