/** Converts a curated schema to form fields; only properties with `x-form` are shown. */
import type { Json, Values } from '../../api/types'
import { amountInUnit, inputUnit } from './quantity'
import { getPath, isTree, sameJson } from './values'

export type Widget =
  | 'password'
  | 'textarea'
  | 'slider'
  | 'list'
  | 'quantity'
  | 'storageClass'
  | 'ingressClass'
  | 'namespace'
  | 'secretRef'
  | 'bindingRef'
  | 'variables'
  | 'files'
  | 'code'
/** A test of another value: it is `above` a number, is `not` a value, or else `equals` one (of several). */
interface Condition {
  path: string
  equals?: Json
  not?: Json
  above?: number
}
export interface XForm {
  order: number
  group: string
  widget?: Widget
  level: 'basic' | 'advanced'
  unit?: string
  step?: number
  /** All must hold. */
  showIf?: Condition[]
  /** Read only at the install, so not shown afterwards. */
  installOnly?: boolean
  /** Shown even where it does not apply, while its value is not the default: the chart would refuse that value. */
  keepIfSet?: boolean
  immutable: boolean
  generate?: string
  /** For a bindingRef: the binding type it accepts. */
  accepts?: string
  /** For a bindingRef of a stack: the member that is left out once an existing service is bound. */
  replaces?: string
}
export type Schema = Record<string, unknown>
export interface FormField {
  path: string
  title: string
  description: string
  schema: Schema
  form: XForm
  required: boolean
  secret: boolean
}

const groupOrder = [
  'Basics',
  'Promotion rules',
  'Go-live rules',
  'Size',
  'Storage',
  'Security',
  'Network',
  'Monitoring',
  'Advanced',
]
const isSchema = (value: unknown): value is Schema =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Follows a local $ref; its sibling keywords are kept. */
export function resolveRef(schema: Schema, root: Schema): Schema {
  const ref = schema.$ref
  if (typeof ref !== 'string' || !ref.startsWith('#/')) return schema
  let at: unknown = root
  for (const key of ref.slice(2).split('/'))
    at = isSchema(at) ? at[key.replace(/~1/g, '/').replace(/~0/g, '~')] : undefined
  if (!isSchema(at)) return schema
  const { $ref: _, ...siblings } = schema
  return resolveRef({ ...at, ...siblings }, root)
}

const acronyms = /\b(api|ca|cpu|dns|gpu|https?|id|ip|jdbc|jvm|sasl|sql|ssl|tls|ttl|ui|uri|url)\b/g

/** "maxConnections" → "Max connections", "sasl-mechanism" → "SASL mechanism". */
export function titleFromKey(key: string): string {
  const words = key
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .replace(/[-_]+/g, ' ')
    .toLowerCase()
    .replace(acronyms, (word) => word.toUpperCase())
  return words.charAt(0).toUpperCase() + words.slice(1)
}

const isCondition = (value: unknown): value is Condition => isSchema(value) && typeof value.path === 'string'

function toXForm(raw: Schema): XForm {
  return {
    order: typeof raw.order === 'number' ? raw.order : 1000,
    group: typeof raw.group === 'string' ? raw.group : 'Advanced',
    widget: typeof raw.widget === 'string' ? (raw.widget as Widget) : undefined,
    level: raw.level === 'advanced' ? 'advanced' : 'basic',
    unit: typeof raw.unit === 'string' ? raw.unit : undefined,
    step: typeof raw.step === 'number' ? raw.step : undefined,
    showIf: [raw.showIf].flat().filter(isCondition),
    installOnly: raw.installOnly === true,
    keepIfSet: raw.keepIfSet === true,
    immutable: raw.immutable === true,
    generate: typeof raw.generate === 'string' ? raw.generate : undefined,
    accepts: typeof raw.accepts === 'string' ? raw.accepts : undefined,
    replaces: typeof raw.replaces === 'string' ? raw.replaces : undefined,
  }
}

/** A value's type: the schema's first type, else that of its default, which is only a hint. */
export function typeOf(schema: Schema): string | undefined {
  const declared: unknown = [schema.type].flat()[0]
  if (typeof declared === 'string') return declared
  const value = schema.default
  if (value === undefined || value === null) return undefined
  return Array.isArray(value) ? 'array' : typeof value
}

/** True for full-width fields: long texts, settings, and lists of objects. */
export function isWide({ schema, form, secret }: FormField): boolean {
  if (secret) return false
  const items = isSchema(schema.items) ? schema.items : {}
  return (
    form.widget === 'code' || typeOf(schema) === 'object' || (typeOf(schema) === 'array' && isSchema(items.properties))
  )
}

/** A list's items and their properties, with references resolved. */
function withItems(schema: Schema, root: Schema): Schema {
  if (!isSchema(schema.items)) return schema
  const items = resolveRef(schema.items, root)
  const properties = isSchema(items.properties)
    ? Object.fromEntries(
        Object.entries(items.properties).map(([key, each]) => [key, isSchema(each) ? resolveRef(each, root) : each]),
      )
    : undefined
  return { ...schema, items: properties ? { ...items, properties } : items }
}

/** The fields of a schema in their order. `secrets` are paths the package declares secret. */
export function fieldsOf(root: Schema, secrets: string[] = []): FormField[] {
  const fields: FormField[] = []
  const walk = (node: Schema, prefix: string) => {
    const properties = isSchema(node.properties) ? node.properties : {}
    const required = Array.isArray(node.required) ? node.required : []
    for (const [key, raw] of Object.entries(properties)) {
      if (!isSchema(raw)) continue
      const schema = withItems(resolveRef(raw, root), root)
      const path = prefix ? `${prefix}.${key}` : key
      const form = schema['x-form']
      if (isSchema(form) && form.hidden === true) continue
      if (isSchema(form)) {
        fields.push({
          path,
          title: typeof schema.title === 'string' ? schema.title : titleFromKey(key),
          description: typeof schema.description === 'string' ? schema.description : '',
          schema,
          form: toXForm(form),
          required: required.includes(key),
          secret: schema.writeOnly === true || secrets.includes(path),
        })
      } else if (isSchema(schema.properties)) walk(schema, path)
    }
  }
  walk(root, '')
  return fields.sort((a, b) => a.form.order - b.form.order)
}

/** True when a field of the form picks another service. */
export const takesBindings = (root: Schema): boolean =>
  fieldsOf(root).some((field) => field.form.widget === 'bindingRef')

function holds({ path, equals, not, above }: Condition, values: Values): boolean {
  const actual = getPath(values, path)
  if (above !== undefined) return typeof actual === 'number' && actual > above
  if (not !== undefined) return !sameJson(not, actual)
  return [equals ?? true].flat().some((each) => sameJson(each, actual))
}

/** True when the field is shown with these values; a field under a hidden one is hidden too, unless that is retired. */
export function isShown(field: FormField, values: Values, fields: FormField[] = [], isInstalled = false): boolean {
  const { showIf = [], installOnly, keepIfSet } = field.form
  if (keepIfSet && !sameJson(getPath(values, field.path), field.schema.default as Json | undefined)) return true
  if (installOnly && isInstalled) return false
  const others = fields.filter((each) => each !== field)
  return showIf.every((condition) => {
    const parent = others.find((each) => each.path === condition.path)
    return (
      holds(condition, values) && (!parent || isRetiredSwitch(parent) || isShown(parent, values, others, isInstalled))
    )
  })
}

/** True for a password that the user is asked for, since nothing generates it. */
export const isAskedPassword = ({ form }: FormField): boolean =>
  form.widget === 'password' && form.group === 'Basics' && !form.generate

/** True for a switch that is shown only while it is on, because another control has replaced it. */
export const isRetiredSwitch = (field: FormField): boolean =>
  field.form.showIf?.some((condition) => condition.path === field.path) ?? false

export interface FormGroup {
  name: string
  fields: FormField[]
}

/** Fields by group: known groups first in their order, then others by name. */
export function groupsOf(fields: FormField[]): FormGroup[] {
  const names = [...new Set(fields.map((field) => field.form.group))]
  const rank = (name: string) => (groupOrder.includes(name) ? groupOrder.indexOf(name) : groupOrder.length)
  names.sort((a, b) => rank(a) - rank(b) || a.localeCompare(b))
  return names.map((name) => ({
    name,
    fields: fields
      .filter((field) => field.form.group === name)
      .sort(
        (a, b) =>
          Number(a.form.level === 'advanced') - Number(b.form.level === 'advanced') || a.form.order - b.form.order,
      ),
  }))
}

/** The summary of a collapsed group: its first values as text. */
export function groupSummary(group: FormGroup, values: Values, changed: (path: string) => boolean): string {
  const changes = group.fields.filter((field) => changed(field.path)).length
  const parts = group.fields
    .filter((field) => !field.secret && isShown(field, values, group.fields))
    .map((field) => {
      const value = getPath(values, field.path)
      const text = valueText(value, field)
      const short = text.length > 24 ? `${text.slice(0, 23)}…` : text
      return typeof value === 'number' && !field.form.unit ? `${field.title} ${short}` : short
    })
    .filter((text) => text !== '')
    .slice(0, 2)
    .join(', ')
  const count = changes === 0 ? '' : `${changes} changed`
  return [parts, count].filter(Boolean).join(' · ')
}

/** A value for display: "5 GiB", "0.1 cores"; empty if it has no short form. */
export function valueText(value: Json | undefined, field: FormField): string {
  if (value === undefined || value === null || value === '') return ''
  if (typeof value === 'boolean') return value ? field.title : ''
  if (Array.isArray(value) || isTree(value)) return ''
  const unit = inputUnit(value, field.form.unit)
  const amount = unit ? amountInUnit(value, unit) : null
  if (unit && amount !== null) return `${amount} ${amount === 1 ? unit.replace(/^cores$/, 'core') : unit}`
  return String(value).replace(/^([\d.]+)(Ki|Mi|Gi|Ti)$/, '$1 $2B')
}
