/** Chart values without a form field, searchable by name and description. */
import { type FormField, resolveRef, type Schema } from './fields'

export const allValues = 'All values'
const mostFound = 30
const isSchema = (value: unknown): value is Schema =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Every value without a field of its own, where the schema offers a search over them. */
export function otherValues(root: Schema, secrets: string[] = []): FormField[] {
  if (root['x-all-values'] !== true) return []
  const found: FormField[] = []
  const walk = (node: Schema, prefix: string, depth: number) => {
    if (!isSchema(node.properties) || depth > 12) return
    for (const [key, raw] of Object.entries(node.properties)) {
      if (!isSchema(raw) || key.includes('.') || key.includes('/')) continue
      const schema = resolveRef(raw, root)
      const path = prefix ? `${prefix}.${key}` : key
      if (isSchema(schema['x-form'])) continue
      if (isSchema(schema.properties) && Object.keys(schema.properties).length > 0) walk(schema, path, depth + 1)
      else
        found.push({
          path,
          title: path,
          description: typeof schema.description === 'string' ? schema.description : '',
          schema,
          form: { order: found.length, group: allValues, level: 'basic', immutable: false },
          required: false,
          secret: schema.writeOnly === true || secrets.includes(path),
        })
    }
  }
  walk(root, '', 0)
  return found
}

/** The fields that match every search word; without a search, those that the user changed. */
export function filterFields(fields: FormField[], search: string, isChanged: (path: string) => boolean): FormField[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean)
  if (words.length === 0) return fields.filter((field) => isChanged(field.path))
  const matches = (text: string) => words.every((word) => text.toLowerCase().includes(word))
  const named = fields.filter((field) => matches(field.path))
  const described = fields.filter((field) => !matches(field.path) && matches(`${field.path} ${field.description}`))
  return [...named, ...described].slice(0, mostFound)
}
