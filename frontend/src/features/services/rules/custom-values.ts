/** The values that the user set, excluding generated secrets. */
import type { Values } from '../../../api/types'
import { resolveRef, type Schema } from '../../../lib/form/fields'
import { isMask } from '../../../lib/form/masks'
import { isTree } from '../../../lib/form/values'

const part = (node: unknown, key: string): Schema => (isTree(node) && isTree(node[key]) ? (node[key] as Schema) : {})

/** The values without the masks of secrets that the package declares as generated, and without parents left empty. */
export function customValues(values: Values, root: Schema, node: Schema = root): Values {
  const own: Values = {}
  for (const [key, value] of Object.entries(values)) {
    const schema = resolveRef(part(node.properties, key), root)
    if (isMask(value)) {
      if (typeof part(schema, 'x-form').generate !== 'string') own[key] = value
    } else if (isTree(value) && Object.keys(value).length > 0) {
      const inner = customValues(value, root, schema)
      if (Object.keys(inner).length > 0) own[key] = inner
    } else own[key] = value
  }
  return own
}
