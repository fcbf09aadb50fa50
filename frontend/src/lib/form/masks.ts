/** The API returns secrets as masks; sending one back would store the mask as the value. */
import type { Json, Values } from '../../api/types'

/** Whether `value` is the mask of a secret that is set. */
export function isMask(value: Json | undefined): boolean {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && value.$secret === true
}

/** The values without masks: an omitted secret stays unchanged. */
export function withoutMasks(values: Values): Values {
  const kept: Values = {}
  for (const [key, value] of Object.entries(values)) {
    if (isMask(value)) continue
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
      const inner = withoutMasks(value)
      if (Object.keys(inner).length > 0 || Object.keys(value).length === 0) kept[key] = inner
    } else kept[key] = value
  }
  return kept
}

const dots = '••••••'
const isEmpty = (value: Json) => value === null || value === ''

/** The values with these paths redacted as dots; `*` matches every entry. */
export function redactPaths(values: Values, paths: string[]): Values {
  return replacedAt(values, paths, (value) => (isEmpty(value) ? value : dots))
}

/** The values without these paths. */
export function withoutSecrets(values: Values, paths: string[]): Values {
  return replacedAt(values, paths, () => undefined)
}

/** The values with a numbered placeholder for each secret at these paths, and the secrets in that order. */
export function hideSecrets(values: Values, paths: string[]): { values: Values; hidden: Json[] } {
  const hidden: Json[] = []
  const mark = (value: Json) => (isEmpty(value) ? value : `${dots} ${hidden.push(value)}`)
  return { values: replacedAt(values, paths, mark), hidden }
}

/** The values with placeholders replaced by their secrets; a placeholder without a secret is dropped. */
export function showSecrets(values: Values, paths: string[], hidden: Json[]): Values {
  return replacedAt(values, paths, (value) => {
    const number = typeof value === 'string' ? /^•+ ?(\d*)$/.exec(value)?.[1] : undefined
    return number === undefined ? value : hidden[Number(number) - 1]
  })
}

type Replace = (value: Json) => Json | undefined

function replacedAt(values: Values, paths: string[], replace: Replace): Values {
  return paths.reduce((tree, path) => (replaced(tree, path.split('.'), replace) ?? {}) as Values, values)
}

function replaced(value: Json, keys: string[], replace: Replace): Json | undefined {
  const [head, ...rest] = keys
  if (head === undefined) return replace(value)
  const below = (key: string, part: Json) => (head === '*' || head === key ? replaced(part, rest, replace) : part)
  if (Array.isArray(value))
    return value.flatMap((part, i) => {
      const after = below(String(i), part)
      return after === undefined ? [] : [after]
    })
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, part]) => {
      const after = below(key, part)
      return after === undefined ? [] : [[key, after]]
    }),
  )
}

/** The values with each mask as dots, for display. */
export function redactMasks(values: Values): Values {
  return Object.fromEntries(
    Object.entries(values).map(([key, value]): [string, Json] => {
      if (isMask(value)) return [key, '••••']
      if (typeof value === 'object' && value !== null && !Array.isArray(value)) return [key, redactMasks(value)]
      return [key, value]
    }),
  )
}
