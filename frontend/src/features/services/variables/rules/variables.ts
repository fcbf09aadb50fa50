/** The variables among a service's values, and the merge patches that change them. */
import type { Values } from '../../../../api/types'
import { isMask } from '../../../../lib/form/masks'
import { isTree } from '../../../../lib/form/values'

export const variablePaths = ['env', 'secrets'] as const
type Place = (typeof variablePaths)[number]

export interface Variable {
  name: string
  place: Place
  /** Null for a secret, and for a plain variable that the portal has masked because it looks like one. */
  value: string | null
}

export const isName = (text: string): boolean => /^[A-Za-z_]\w{0,127}$/.test(text)

export function variablesOf(values: Values): Variable[] {
  const found = variablePaths.flatMap((place) =>
    Object.entries(isTree(values[place]) ? values[place] : {}).map(([name, value]) => ({
      name,
      place,
      value: place === 'secrets' || isMask(value) || value === '••••' ? null : String(value),
    })),
  )
  return found.sort((a, b) => a.name.localeCompare(b.name))
}

/** Sets variables as secrets or as plain ones. A name is in only one place, so it is removed from the other. */
export function setPatch(present: Variable[], entries: [name: string, value: string, isSecret: boolean][]): Values {
  const parts = variablePaths.map((place) => {
    const changes = entries.flatMap(([name, value, isSecret]): [string, string | null][] => {
      if (isSecret === (place === 'secrets')) return [[name, value]]
      return present.some((one) => one.name === name && one.place === place) ? [[name, null]] : []
    })
    return [place, Object.fromEntries(changes), changes.length] as const
  })
  return Object.fromEntries(parts.filter(([, , size]) => size > 0).map(([place, changes]) => [place, changes]))
}

/** The names in `${NAME}`. */
export const referencesIn = (value: string): string[] => [
  ...new Set(Array.from(value.matchAll(/\$\{([A-Za-z_]\w*)\}/g), ([, name = '']) => name)),
]

export const referenceTo = (name: string): string => `\${${name}}`
