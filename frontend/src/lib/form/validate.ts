/** Validates values against the package's schema, without eval; plain messages by dotted path. */

import type { OutputUnit } from '@cfworker/json-schema'
import type { Values } from '../../api/types'
import { resolveRef, type Schema } from './fields'
import { patternSentence } from './pattern'
import { formTexts } from './texts'
import { validatorOf } from './validator'

export type FieldErrors = Record<string, string[]>

const quiet = new Set([
  'properties',
  'items',
  'prefixItems',
  '$ref',
  'allOf',
  'anyOf',
  'oneOf',
  'if',
  'then',
  'else',
  'additionalProperties',
  'patternProperties',
])
const pointer = (text: string) =>
  text
    .replace(/^#\/?/, '')
    .split('/')
    .filter(Boolean)
    .map((part) => decodeURIComponent(part).replace(/~1/g, '/').replace(/~0/g, '~'))

function schemaAt(root: Schema, path: string[]): Schema {
  let at: Schema = root
  for (const key of path) {
    const node = resolveRef(at, root)
    const properties = node.properties as Record<string, Schema> | undefined
    const extra = typeof node.additionalProperties === 'object' ? (node.additionalProperties as Schema) : undefined
    const next = properties?.[key] ?? (node.items as Schema | undefined) ?? extra
    if (!next) return {}
    at = next
  }
  return resolveRef(at, root)
}

const typeLabels: Record<string, string> = {
  string: 'text',
  integer: 'a whole number',
  number: 'a number',
  boolean: 'true or false',
  array: 'a list',
  object: 'a group of values',
}

const amounts: Record<string, string> = { GiB: '10Gi', cores: '500m' }
const noAmount = (schema: Schema) => {
  const unit = (schema['x-form'] as { unit?: string } | undefined)?.unit ?? ''
  return formTexts.noAmount(amounts[unit] ?? '10Gi')
}
const isQuantity = (schema: Schema) => (schema['x-form'] as { widget?: string } | undefined)?.widget === 'quantity'

function message(unit: OutputUnit, schema: Schema): string {
  const own = schema['x-message']
  switch (unit.keyword) {
    case 'type': {
      const wanted = [schema.type].flat().map((each) => typeLabels[String(each)] ?? String(each))
      return formTexts.mustBe(wanted.join(' or '))
    }
    case 'enum':
      return formTexts.oneOf(schema.enum as unknown[] | undefined)
    case 'const': {
      // The `else` branch describes the expected value in words, where a pattern would mean nothing to the user.
      const wording = unit.keywordLocation.endsWith('/else/const')
        ? (schema.else as Schema | undefined)?.const
        : undefined
      if (wording !== undefined && isQuantity(schema)) return formTexts.mustBeAboveZero(String(wording))
      return formTexts.mustBe(String(wording ?? schema.const))
    }
    case 'minimum':
      return formTexts.minimum(schema.minimum)
    case 'exclusiveMinimum':
      return formTexts.exclusiveMinimum(schema.exclusiveMinimum)
    case 'maximum':
      return formTexts.maximum(schema.maximum)
    case 'exclusiveMaximum':
      return formTexts.exclusiveMaximum(schema.exclusiveMaximum)
    case 'multipleOf':
      return formTexts.multipleOf(schema.multipleOf)
    case 'minLength':
      return schema.minLength === 1 ? formTexts.missing : formTexts.minLength(schema.minLength)
    case 'maxLength':
      return formTexts.maxLength(schema.maxLength)
    case 'minItems':
      return formTexts.minItems(schema.minItems)
    case 'maxItems':
      return formTexts.maxItems(schema.maxItems)
    case 'uniqueItems':
      return formTexts.notUnique
    case 'pattern':
      if (isQuantity(schema)) return noAmount(schema)
      if (typeof own === 'string') return own
      return (
        patternSentence(String(schema.pattern)) || [formTexts.wrongFormat, schema.description].filter(Boolean).join(' ')
      )
    case 'not':
      return formTexts.reserved
    case 'propertyNames': {
      const wording = ((schema.propertyNames as Schema | undefined)?.else as Schema | undefined)?.const
      return typeof wording === 'string' ? formTexts.namesMustBe(wording) : formTexts.wrongNameFormat
    }
    case 'false':
      return formTexts.unknown
    default:
      return unit.error
  }
}

/** Whether the value is the mask of a stored secret, which only the portal can validate. */
const isHidden = (values: Values, path: string[]): boolean =>
  path.reduce<unknown>((node, key) => (node as Record<string, unknown> | null | undefined)?.[key], values) === '••••'

/** Every violation by dotted path; empty when the values are valid. */
export function validateValues(schema: Schema, values: Values): FieldErrors {
  const errors: FieldErrors = {}
  const add = (path: string[], text: string) => {
    const key = path.join('.')
    if (!errors[key]?.includes(text)) errors[key] = [...(errors[key] ?? []), text]
  }
  const result = validatorOf(schema).validate(values)
  for (const unit of result.errors) {
    // An invalid property name is reported once, on its parent.
    if (quiet.has(unit.keyword) || unit.keywordLocation.includes('/propertyNames/')) continue
    const path = pointer(unit.instanceLocation)
    if (isHidden(values, path)) continue
    if (unit.keyword === 'required') {
      const missing = unit.params?.missingProperty
      add(missing ? [...path, missing] : path, formTexts.missing)
    } else add(path, message(unit, schemaAt(schema, path)))
  }
  const hasHidden = result.errors.some((unit) => isHidden(values, pointer(unit.instanceLocation)))
  if (!result.valid && !hasHidden && Object.keys(errors).length === 0) add([], formTexts.wrongCombination)
  return errors
}

/** "Entry 1, weight": a location within a field. */
function within(rest: string): string {
  const wording = rest
    .split('.')
    .map((key) => (/^\d+$/.test(key) ? `entry ${Number(key) + 1}` : key))
    .join(', ')
  return wording.charAt(0).toUpperCase() + wording.slice(1)
}

/** The errors at the path and below it, such as in a list entry. */
export function errorsAt(errors: FieldErrors, path: string): string[] {
  return Object.entries(errors).flatMap(([at, messages]) => {
    if (at === path) return messages
    return at.startsWith(`${path}.`) ? messages.map((text) => `${within(at.slice(path.length + 1))}: ${text}`) : []
  })
}
