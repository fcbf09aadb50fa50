/** Preflight gets no secrets, but a third-party chart may fail to render without them. */
import type { Values } from '../../../api/types'
import type { Schema } from '../../../lib/form/fields'
import { type SecretValues, withSecrets } from '../../../lib/form/secrets'
import { errorsAt, validateValues } from '../../../lib/form/validate'
import { getPath, mergeValues } from '../../../lib/form/values'

const secretPlaceholder = 'StandsInForASecret0123456789abcd'

/** The values with a placeholder for each typed secret that has no default, where the schema accepts it. */
export function withPlaceholders(schema: Schema, base: Values, values: Values, secrets: SecretValues): Values {
  if (schema['x-all-values'] !== true) return values
  const paths = Object.keys(secrets).filter((path) => secrets[path] && !getPath(base, path))
  if (paths.length === 0) return values
  const filled = (some: string[]) =>
    withSecrets(values, Object.fromEntries(some.map((path) => [path, secretPlaceholder])))
  const errors = validateValues(schema, mergeValues(base, filled(paths)))
  return filled(paths.filter((path) => errorsAt(errors, path).length === 0))
}
