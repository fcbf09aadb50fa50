/** Values as YAML text and back, as Helm reads it, with errors by line. */

import { Document, isAlias, isMap, isScalar, isSeq, LineCounter, type Node, parseAllDocuments, visit } from 'yaml'
import type { Json, Values } from '../../api/types'
import { needsQuotes, plainScalar } from './scalar'
import { formTexts } from './texts'
import { isTree } from './values'

export interface TextError {
  line: number
  message: string
}
export type Parsed = { ok: true; values: Values } | { ok: false; errors: TextError[] }

const mostValues = 100_000

class Unreadable extends Error {
  constructor(
    message: string,
    readonly node?: Node | null,
  ) {
    super(message)
  }
}

/** Whether a path pattern, with `*` for any entry, matches this location. */
function matches(path: string, keys: string[]): boolean {
  const parts = path.split('.')
  return parts.length === keys.length && parts.every((part, i) => part === '*' || part === keys[i])
}

/** Whether this is an environment variable, which keeps its spelling although YAML reads `1.10` as 1.1. */
function isVariable(keys: string[]): boolean {
  return keys.at(-2) === 'env' && /^[A-Z_][A-Z0-9_]*$/.test(keys.at(-1) ?? '')
}

/** Turns the nodes of one document into values. */
class Reader {
  private left = mostValues
  constructor(
    private readonly document: Document,
    private readonly source: string,
    private readonly texts: string[],
  ) {}

  value(node: unknown, keys: string[] = []): Json {
    if (--this.left < 0) throw new Unreadable(`There are more than ${mostValues} values.`, node as Node)
    if (isAlias(node)) {
      const target = node.resolve(this.document)
      if (!target) throw new Unreadable(`*${node.source} is used, but there is no &${node.source}.`, node)
      return this.value(target, keys)
    }
    if (isSeq(node)) return node.items.map((item, i) => this.value(item, [...keys, String(i)]))
    if (isMap(node)) return this.map(node.items, keys)
    const value = this.scalar(node)
    if (value !== null && typeof value !== 'string' && this.texts.some((path) => matches(path, keys))) {
      throw new Unreadable(formTexts.secretNotText(keys.join('.')), node as Node)
    }
    const typed = isScalar(node) ? String(node.value) : ''
    return value !== null && isVariable(keys) && String(value) !== typed && !(node as Node).tag ? typed : value
  }

  private map(pairs: { key: unknown; value: unknown }[], keys: string[]): Values {
    const result: Values = {}
    const given = new Set<string>()
    for (const { key, value } of pairs) {
      if (isScalar(key) && key.value === '<<' && key.type === 'PLAIN') {
        this.merge(result, value, keys)
        continue
      }
      const name = this.scalar(isAlias(key) ? key.resolve(this.document) : key)
      if (name === null || isMap(key) || isSeq(key))
        throw new Unreadable('A key must be a string or a number.', key as Node)
      const text = isScalar(key) && isVariable([...keys, String(key.value)]) ? String(key.value) : String(name)
      if (given.has(text)) throw new Unreadable(formTexts.twice(text), key as Node)
      given.add(text)
      result[text] = this.value(value, [...keys, text])
    }
    return result
  }

  private merge(into: Values, node: unknown, keys: string[]): void {
    const found = this.value(node, keys)
    for (const part of Array.isArray(found) ? [...found].reverse() : [found]) {
      if (!isTree(part)) throw new Unreadable('<< needs a map, or a list of maps.', node as Node)
      Object.assign(into, part)
    }
  }

  private scalar(node: unknown): string | number | boolean | null {
    if (!isScalar(node)) return null
    const text = typeof node.value === 'string' ? node.value : (node.source ?? '')
    const [start = 0, end = 0] = node.range ?? []
    if (node.type === 'QUOTE_DOUBLE' && /(?<!\\)(\\\\)*\\u[dD][89a-fA-F]/.test(this.source.slice(start, end))) {
      throw new Unreadable('An unpaired surrogate is written as \\u…. Write the character itself.', node)
    }
    if (text.includes('\0')) throw new Unreadable('There is a NUL character.', node)
    const tag = node.tag?.replace('tag:yaml.org,2002:', '')
    if (tag === 'binary')
      return new TextDecoder().decode(Uint8Array.from(atob(text.replace(/\s/g, '')), (byte) => byte.charCodeAt(0)))
    if (tag ? !['int', 'float', 'bool', 'null'].includes(tag) : node.type !== 'PLAIN' && node.type !== undefined)
      return text
    try {
      return plainScalar(text)
    } catch (error) {
      throw new Unreadable((error as Error).message, node)
    }
  }
}

function overlay(below: Values, above: Values): Values {
  const result = { ...below }
  for (const [key, value] of Object.entries(above)) {
    const before = result[key]
    result[key] = isTree(value) && isTree(before) ? overlay(before, value) : value
  }
  return result
}

/** Parses YAML into a tree; empty text is an empty tree. Values at `texts`, the secret paths, must be strings. */
export function parseYaml(text: string, texts: string[] = []): Parsed {
  const lines = new LineCounter()
  const parsed = parseAllDocuments(text, {
    version: '1.1',
    schema: 'failsafe',
    uniqueKeys: false,
    prettyErrors: false,
    lineCounter: lines,
    logLevel: 'silent',
  })
  const documents = Array.isArray(parsed) ? parsed : []
  const errors = documents
    .flatMap((document) => document.errors)
    .map((error) => ({ line: lines.linePos(error.pos[0]).line, message: error.message.split('\n')[0] ?? '' }))
  if (errors.length > 0) return { ok: false, errors }
  let values: Values = {}
  for (const document of documents) {
    try {
      const found = new Reader(document, text, texts).value(document.contents)
      if (found !== null && !isTree(found))
        throw new Unreadable('Write key-value pairs, such as "replicas: 3".', document.contents)
      values = overlay(values, found ?? {})
    } catch (error) {
      if (error instanceof RangeError)
        return {
          ok: false,
          errors: [{ line: 1, message: 'An alias refers to itself, or the YAML is nested too deeply.' }],
        }
      if (!(error instanceof Unreadable)) throw error
      return {
        ok: false,
        errors: [{ line: lines.linePos(error.node?.range?.[0] ?? 0).line || 1, message: error.message }],
      }
    }
  }
  return { ok: true, values }
}

/** YAML of any value, quoting strings that Helm would parse as another type. */
export function yamlOf(value: Json): string {
  const document = new Document(value)
  visit(document, {
    Scalar: (_, node) => {
      if (typeof node.value === 'string' && !node.value.includes('\n') && needsQuotes(node.value))
        node.type = 'QUOTE_DOUBLE'
    },
  })
  return document.toString({ lineWidth: 0, indent: 2 })
}

/** YAML of the values; empty text for none. */
export function toYaml(values: Values): string {
  return Object.keys(values).length === 0 ? '' : yamlOf(values)
}
