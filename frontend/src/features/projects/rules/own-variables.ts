/** The own variables of a copy or of previews, as the form holds them and as the API takes them. */
import { parseDotenv } from '../../../lib/form/dotenv'

export interface OwnVariable {
  /** NAME or SERVICE/NAME. */
  name: string
  /** Null for a stored secret that stays as it is. */
  value: string | null
  isSecret: boolean
}

/** The variables with those of a text, which begin as secrets; or the number of the line that cannot be read. */
export function withAdded(variables: OwnVariable[], text: string): OwnVariable[] | number {
  const [scope = ''] = /^[a-z0-9-]+\//.exec(text) ?? []
  const parsed = parseDotenv(text.slice(scope.length), { allowsBareNames: true })
  if (typeof parsed === 'number') return parsed
  const byName = new Map(variables.map((variable) => [variable.name, variable]))
  for (const [bare, value] of parsed) {
    const name = scope + bare
    if (value || !byName.has(name)) byName.set(name, { name, value, isSecret: byName.get(name)?.isSecret ?? true })
  }
  return [...byName.values()]
}

function texts(variables: OwnVariable[], isSecret: boolean): Record<string, string> {
  return Object.fromEntries(
    variables.flatMap((variable) =>
      variable.isSecret === isSecret && variable.value !== null ? [[variable.name, variable.value]] : [],
    ),
  )
}

export const variableFields = (variables: OwnVariable[]) => ({
  variables: texts(variables, false),
  secret_variables: texts(variables, true),
})

/** Only what has changed since the form was opened; null removes a variable. */
export function variableChanges(opened: OwnVariable[], variables: OwnVariable[]) {
  const changed = variableFields(variables.filter((variable) => !opened.includes(variable)))
  const removed = opened.filter(({ name }) => variables.every((variable) => variable.name !== name))
  return {
    ...changed,
    variables: { ...Object.fromEntries(removed.map(({ name }) => [name, null])), ...changed.variables },
  }
}

/** A plan needs only the names, so no secret is sent before the form is. */
export const plannedVariables = (variables: OwnVariable[]) => ({
  variables: Object.fromEntries(variables.map(({ name }) => [name, 'own'])),
})
