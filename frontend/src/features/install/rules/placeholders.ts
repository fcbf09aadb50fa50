/** The check before an install gets no secrets, but a chart of others may refuse to render without one. */
import type { Values } from '../../../api/types'
import type { Schema } from '../../../lib/form/fields'
import { type SecretValues, withSecrets } from '../../../lib/form/secrets'
import { errorsAt, validateValues } from '../../../lib/form/validate'
import { getPath, mergeValues } from '../../../lib/form/values'

const standIn = 'StandsInForASecret0123456789abcd'

/** The values with a fixed text for each typed secret that has no default, where the schema accepts that text. */
export function withPlaceholders(schema: Schema, base: Values, values: Values, secrets: SecretValues): Values {
  if (schema['x-all-values'] !== true) return values
  const paths = Object.keys(secrets).filter((path) => secrets[path] && !getPath(base, path))
  if (paths.length === 0) return values
  const filled = (some: string[]) => withSecrets(values, Object.fromEntries(some.map((path) => [path, standIn])))
  const errors = validateValues(schema, mergeValues(base, filled(paths)))
  return filled(paths.filter((path) => errorsAt(errors, path).length === 0))
}
