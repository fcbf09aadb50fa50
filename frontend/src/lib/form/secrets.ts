/** Secret values live beside the text, never in it. */
import type { Values } from '../../api/types'
import { getPath, isTree, leafPaths, setPath, unsetPath } from './values'

export type SecretValues = Record<string, string>

/**
 * The tree without its secrets, and the secrets by path. Marks of kept secrets are dropped.
 *
 * Some charts take a map at such a place, as in `password: {value: …}`: each text in it is a secret. What is no text
 * stays in the tree, where the portal says what is wrong with it.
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

/** Whether a value is one of the secrets, or stands inside of a map that is one. */
export const isSecretPath = (place: string, paths: string[]): boolean =>
  paths.some((path) => place === path || place.startsWith(`${path}.`))

/** The secrets with those that were typed now; they take the place of all that stood at the same paths before. */
export function replaceSecrets(before: SecretValues, typed: SecretValues, paths: string[]): SecretValues {
  const renewed = paths.filter((path) => Object.keys(typed).some((place) => isSecretPath(place, [path])))
  const kept = Object.entries(before).filter(([place]) => !isSecretPath(place, renewed))
  return { ...Object.fromEntries(kept), ...typed }
}

/** The tree with the secrets that were typed. */
export function withSecrets(values: Values, secrets: SecretValues): Values {
  return Object.entries(secrets).reduce((tree, [path, value]) => (value ? setPath(tree, path, value) : tree), values)
}
