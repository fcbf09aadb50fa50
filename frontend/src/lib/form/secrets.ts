/** Secret values are stored separately from the YAML text, never in it. */
import type { Values } from '../../api/types'
import { getPath, isTree, leafPaths, setPath, unsetPath } from './values'

export type SecretValues = Record<string, string>

/**
 * The tree without its secrets, and the secrets by path. Masks of unchanged secrets are dropped.
 *
 * Some charts take a map at such a path, as in `password: {value: …}`: each string in it is a secret. Non-strings stay
 * in the tree, so that the portal can report the error.
 */
export function extractSecrets(values: Values, paths: string[]): { values: Values; secrets: SecretValues } {
  let rest = values
  const secrets: SecretValues = {}
  for (const path of paths) {
    const found = getPath(values, path)
    for (const place of isTree(found) ? leafPaths(found, path) : [path]) {
      const value = getPath(values, place)
      if (typeof value !== 'string' && value !== null) continue
      if (value && !/^•+$/.test(value)) secrets[place] = value
      rest = unsetPath(rest, place)
    }
  }
  return { values: rest, secrets }
}

/** Whether a path is a secret, or is inside a map that is one. */
export const isSecretPath = (place: string, paths: string[]): boolean =>
  paths.some((path) => place === path || place.startsWith(`${path}.`))

/** Merges in newly typed secrets; they replace all previous ones at the same paths. */
export function replaceSecrets(before: SecretValues, typed: SecretValues, paths: string[]): SecretValues {
  const renewed = paths.filter((path) => Object.keys(typed).some((place) => isSecretPath(place, [path])))
  const kept = Object.entries(before).filter(([place]) => !isSecretPath(place, renewed))
  return { ...Object.fromEntries(kept), ...typed }
}

/** The tree with the secrets that were typed. */
export function withSecrets(values: Values, secrets: SecretValues): Values {
  return Object.entries(secrets).reduce((tree, [path, value]) => (value ? setPath(tree, path, value) : tree), values)
}
