/** Maps a chart's validation error to a field: the message is free text that contains the value's path. */
import type { Values } from '../../../api/types'
import { fieldsOf, isShown, type Schema } from '../../../lib/form/fields'
import type { FieldErrors } from '../../../lib/form/validate'

const escaped = (text: string) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

/**
 * The position of the path in the message; a path without a dot is also a plain word, so it matches only at the start.
 */
function place(path: string, message: string): number {
  return message.search(new RegExp(`${path.includes('.') ? '(?<![\\w.-])' : '^'}${escaped(path)}(?![\\w-])`))
}

/** Assigns the message to the first visible field whose path it contains; empty if there is no such field. */
export function refusalAtField(message: string, schema: Schema, merged: Values): FieldErrors {
  const fields = fieldsOf(schema)
  const [first] = fields
    .filter((field) => isShown(field, merged, fields))
    .map((field) => ({ path: field.path, at: place(field.path, message) }))
    .filter(({ at }) => at >= 0)
    .sort((a, b) => a.at - b.at)
  return first ? { [first.path]: [message] } : {}
}
