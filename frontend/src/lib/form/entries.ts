/** The fields of one entry of a list, such as a user or a topic. */
import type { Json } from '../../api/types'
import { type FormField, type Schema, titleFromKey } from './fields'
import { isTree } from './values'

const itemsOf = (list: FormField): Schema => (isTree(list.schema.items) ? (list.schema.items as Schema) : {})

/** True for a list of objects. */
export const hasFields = (list: FormField): boolean =>
  itemsOf(list).type === 'object' && isTree(itemsOf(list).properties)

/** The fields of the entry at this index, required ones first. */
export function entryFields(list: FormField, number: number): FormField[] {
  const items = itemsOf(list)
  const required = Array.isArray(items.required) ? items.required : []
  const properties = Object.entries((items.properties ?? {}) as Record<string, Schema>)
  const fields = properties.map(
    ([key, schema], order): FormField => ({
      path: `${list.path}.${number}.${key}`,
      title: typeof schema.title === 'string' ? schema.title : titleFromKey(key),
      description: typeof schema.description === 'string' ? schema.description : '',
      schema,
      form: { order, group: list.form.group, level: 'basic', immutable: false },
      required: required.includes(key),
      secret: schema.writeOnly === true,
    }),
  )
  return fields.sort((a, b) => Number(b.required) - Number(a.required) || a.form.order - b.form.order)
}

/** The first example of the list; undefined when its schema has none. */
export function exampleOf(list: FormField): Json[] | undefined {
  const given: unknown = Array.isArray(list.schema.examples) ? list.schema.examples[0] : undefined
  return Array.isArray(given) ? (given as Json[]) : undefined
}
