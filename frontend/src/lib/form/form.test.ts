import { describe, expect, test } from 'vitest'
import postgresql from '../../../../helm-charts/postgresql/values.schema.json'
import type { Json, Values } from '../../api/types'
import { diffLines } from './diff-lines'
import { fieldsOf, groupSummary, groupsOf, isShown, titleFromKey } from './fields'
import { hideSecrets, redactPaths, showSecrets, withoutSecrets } from './masks'
import { patternSentence } from './pattern'
import { amountInUnit, inputUnit, toQuantity } from './quantity'
import { extractSecrets, replaceSecrets, withSecrets } from './secrets'
import { formTexts } from './texts'
import { errorsAt, validateValues } from './validate'
import { difference, getPath, leafPaths, mergeValues, prune, setPath, unsetPath } from './values'
import { parseYaml, toYaml } from './yaml'

const schema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    replicas: {
      type: 'integer',
      minimum: 1,
      maximum: 5,
      title: 'Brokers',
      'x-form': { order: 1, group: 'Size', level: 'basic' },
    },
    auth: {
      type: 'object',
      additionalProperties: false,
      required: ['database'],
      properties: {
        database: { type: 'string', minLength: 1, pattern: '^[a-z]+$', 'x-form': { order: 1, group: 'Basics' } },
        password: {
          type: 'string',
          writeOnly: true,
          'x-form': { order: 2, group: 'Security', widget: 'password', generate: 'password' },
        },
        seed: {
          type: 'string',
          writeOnly: true,
          'x-form': { order: 3, group: 'Security', generate: 'seed', hidden: true },
        },
      },
    },
    persistence: {
      type: 'object',
      properties: {
        size: { $ref: '#/definitions/size' },
        hidden: { type: 'string' },
      },
    },
    service: {
      type: 'object',
      properties: {
        type: { enum: ['ClusterIP', 'NodePort'], 'x-form': { order: 5, group: 'Network' } },
        nodePort: {
          type: 'integer',
          'x-form': {
            order: 6,
            group: 'Network',
            level: 'advanced',
            showIf: { path: 'service.type', equals: 'NodePort' },
          },
        },
      },
    },
  },
  definitions: {
    size: { type: 'string', title: 'Disk', 'x-form': { order: 3, group: 'Storage', widget: 'quantity', unit: 'GiB' } },
  },
}
const defaults = {
  replicas: 1,
  auth: { database: 'app', password: '' },
  persistence: { size: '5Gi', hidden: '' },
  service: { type: 'ClusterIP', nodePort: 0 },
}

describe('values', () => {
  test('a path is read, set and removed without touching the rest', () => {
    expect(getPath(defaults, 'auth.database')).toBe('app')
    expect(getPath(defaults, 'auth.database.x')).toBeUndefined()
    expect(setPath({}, 'a.b.c', 1)).toEqual({ a: { b: { c: 1 } } })
    expect(unsetPath({ a: { b: 1 }, c: 2 }, 'a.b')).toEqual({ c: 2 })
  })
  test('layers merge as Helm does: lists are replaced, null removes', () => {
    expect(mergeValues({ a: { b: 1, c: [1, 2] } }, { a: { c: [3], b: null } }, { d: 1 })).toEqual({
      a: { c: [3] },
      d: 1,
    })
  })
  test('the diff contains only values that differ from the base', () => {
    const wanted = setPath(setPath(defaults, 'replicas', 3), 'persistence.size', '5Gi')
    expect(difference(defaults, wanted)).toEqual({ replicas: 3 })
    expect(difference({ a: 1, b: 2 }, { b: 2 })).toEqual({ a: null })
    expect(mergeValues(defaults, difference(defaults, wanted))).toEqual(wanted)
  })
  test('values that became the default are pruned', () => {
    expect(prune(defaults, { replicas: 1, auth: { database: 'shop' }, extra: { a: 1 } })).toEqual({
      auth: { database: 'shop' },
      extra: { a: 1 },
    })
  })
  test('leaf paths', () => {
    expect(leafPaths({ a: { b: 1, c: {} }, d: [1] })).toEqual(['a.b', 'a.c', 'd'])
  })
})

describe('fields', () => {
  const fields = fieldsOf(schema)
  test('only curated properties are fields, references followed', () => {
    expect(fields.map((field) => field.path).sort()).toEqual([
      'auth.database',
      'auth.password',
      'persistence.size',
      'replicas',
      'service.nodePort',
      'service.type',
    ])
    expect(fields.find((field) => field.path === 'persistence.size')?.title).toBe('Disk')
    expect(fields.find((field) => field.path === 'auth.password')?.secret).toBe(true)
  })
  test('groups come in their order', () => {
    expect(groupsOf(fields).map((group) => group.name)).toEqual(['Basics', 'Size', 'Storage', 'Security', 'Network'])
  })
  test('a conditional field follows its condition', () => {
    const nodePort = fields.find((field) => field.path === 'service.nodePort')
    expect(nodePort && isShown(nodePort, defaults, fields)).toBe(false)
    expect(nodePort && isShown(nodePort, setPath(defaults, 'service.type', 'NodePort'), fields)).toBe(true)
  })
  describe('of the PostgreSQL package', () => {
    const all = fieldsOf(postgresql)
    const own = all.reduce<Values>((values, field) => setPath(values, field.path, field.schema.default as Json), {})
    const conditional = ['primary', 'synchronous.replicas', 'restore.prefix', 'restore.time']
    test.each<[string, Values, boolean, string[]]>([
      ['one new server', { replicas: 1 }, false, []],
      ['one running server', { replicas: 1 }, true, []],
      ['three running servers', { replicas: 3 }, true, ['primary', 'synchronous.replicas']],
      ['one server with a value that the chart refuses', { replicas: 1, primary: 2 }, true, ['primary']],
      ['a restore', { replicas: 1, restore: { prefix: 'shop/db' } }, false, ['restore.prefix', 'restore.time']],
    ])('only those that apply to %s are shown', (_, values, isInstalled, expected) => {
      const shown = all.filter((field) => isShown(field, mergeValues(own, values), all, isInstalled))
      expect(shown.map((field) => field.path).filter((path) => conditional.includes(path))).toEqual(expected)
    })
  })
  test('all conditions of a list must hold, and fields that depend on each other do not loop', () => {
    const showIf = [
      { path: 'b', above: 1 },
      { path: 'c', equals: false },
    ]
    const both = fieldsOf({
      properties: { a: { 'x-form': { showIf } }, b: { 'x-form': { showIf: { path: 'a', not: '' } } } },
    })
    const shown = (values: Values) => both.filter((field) => isShown(field, values, both)).map((field) => field.path)
    expect(shown({ a: 'x', b: 2, c: false })).toEqual(['a', 'b'])
    expect(shown({ a: 'x', b: 2, c: true })).toEqual([])
  })
  test('a collapsed group summarizes its values and counts the changed ones', () => {
    const storage = groupsOf(fields).find((group) => group.name === 'Storage')
    expect(storage && groupSummary(storage, defaults, () => false)).toBe('5 GiB')
    expect(storage && groupSummary(storage, defaults, () => true)).toBe('5 GiB · 1 changed')
  })
  test.each([
    ['maxConnections', 'Max connections'],
    ['sasl-mechanism', 'SASL mechanism'],
    ['accessKeyId', 'Access key ID'],
    ['idleCache', 'Idle cache'],
  ])('the key %s becomes the title %s', (key, title) => expect(titleFromKey(key)).toBe(title))
})

describe('quantities', () => {
  test.each([
    ['5Gi', 'GiB', 5],
    ['512Mi', 'GiB', 0.5],
    ['100m', 'cores', 0.1],
    ['2', 'cores', 2],
    [4, undefined, 4],
    ['many', 'GiB', null],
  ])('%s in %s is %s', (value, unit, shown) => {
    expect(amountInUnit(value, unit as string | undefined)).toBe(shown)
  })
  test.each([
    [5, 'GiB', '5Gi'],
    [0.5, 'GiB', '512Mi'],
    [0.25, 'cores', '250m'],
    [2, 'cores', '2'],
  ])('%s %s is written %s', (shown, unit, value) => {
    expect(toQuantity(shown, unit)).toBe(value)
  })
})

test.each([
  ['256Mi', 'GiB', 'MiB'],
  ['2Gi', 'GiB', 'GiB'],
  ['', 'GiB', 'GiB'],
  ['100m', 'cores', 'cores'],
])('%s is asked for in %s as %s', (base, unit, asked) => {
  expect(inputUnit(base, unit)).toBe(asked)
})

describe('validation', () => {
  test('good values have no errors', () => expect(validateValues(schema, defaults)).toEqual({}))
  test('each violation is reported at its path in plain words', () => {
    const errors = validateValues(schema, { replicas: 9, auth: { database: 'A1' }, service: { type: 'Odd' }, wrong: 1 })
    expect(errors.replicas).toEqual([formTexts.maximum(5)])
    expect(errors['auth.database']?.[0]).toContain('lowercase letters')
    expect(errors['service.type']).toEqual([formTexts.oneOf(['ClusterIP', 'NodePort'])])
    expect(errors.wrong).toEqual([formTexts.unknown])
  })
  test('what is missing is reported at the missing path', () => {
    expect(validateValues(schema, { auth: {} })).toEqual({ 'auth.database': [formTexts.missing] })
  })
})

describe('yaml', () => {
  test('values convert to and from YAML', () => {
    expect(parseYaml('replicas: 3\nauth:\n  database: shop\n')).toEqual({
      ok: true,
      values: { replicas: 3, auth: { database: 'shop' } },
    })
    expect(toYaml({ replicas: 3 })).toBe('replicas: 3\n')
    expect(parseYaml('')).toEqual({ ok: true, values: {} })
    expect(toYaml({})).toBe('')
  })
  test('errors have their line', () => {
    const parsed = parseYaml('a: 1\nb: [1,\n')
    expect(parsed.ok).toBe(false)
    expect(!parsed.ok && parsed.errors[0]?.line).toBeGreaterThanOrEqual(2)
  })
  test('a secret has to be a string', () => {
    const secrets = ['auth.password', 'users.*.password']
    expect(parseYaml('auth:\n  password: 0123', secrets)).toEqual({
      ok: false,
      errors: [{ line: 2, message: formTexts.secretNotText('auth.password') }],
    })
    expect(parseYaml('users:\n- name: a\n  password: yes', secrets)).toMatchObject({ ok: false, errors: [{ line: 3 }] })
    expect(parseYaml('auth: {password: "0123"}\nusers: [{password: null}]', secrets).ok).toBe(true)
  })
  test('strings that look like another type are quoted', () => {
    const words = [
      'yes',
      '0400',
      '08',
      '1e3',
      '0o17',
      '1_0',
      '.inf',
      '22:30',
      '~',
      '',
      '<<',
      'a: b',
      '#x',
      'two\nlines',
      ' x ',
      '😀',
    ]
    const values = { words, yes: 'on', '0400': null, number: 1.5, deep: { truth: true } }
    expect(parseYaml(toYaml(values))).toEqual({ ok: true, values })
  })
})

describe('diff as text', () => {
  test('old and new values are nested under their parents, with secrets masked', () => {
    expect(
      diffLines(defaults, { replicas: 3, persistence: { size: '9Gi' }, auth: { password: 'geheim' } }, [
        'auth.password',
      ]),
    ).toEqual([
      '- replicas: 1',
      '+ replicas: 3',
      '  persistence:',
      '-   size: 5Gi',
      '+   size: 9Gi',
      '  auth:',
      '-   password: ""',
      '+   password: ••••••',
    ])
  })
})

describe('secrets', () => {
  test('they are taken out of the tree and put back on submit', () => {
    const taken = extractSecrets({ auth: { database: 'shop', password: 'geheim' } }, ['auth.password'])
    expect(taken).toEqual({ values: { auth: { database: 'shop' } }, secrets: { 'auth.password': 'geheim' } })
    expect(withSecrets(taken.values, taken.secrets)).toEqual({ auth: { database: 'shop', password: 'geheim' } })
  })
  test('secrets in lists are masked for display', () => {
    const values = {
      users: [
        { name: 'a', key: 'geheim' },
        { name: 'b', key: '' },
      ],
      auth: { password: 'x' },
    }
    expect(redactPaths(values, ['users.*.key', 'auth.password', 'no.such'])).toEqual({
      users: [
        { name: 'a', key: '••••••' },
        { name: 'b', key: '' },
      ],
      auth: { password: '••••••' },
    })
  })
  test('the mask of a stored secret is not sent', () => {
    expect(extractSecrets({ auth: { password: '••••' } }, ['auth.password'])).toEqual({ values: {}, secrets: {} })
    const written = { auth: { user: 'ada', password: { value: 'geheim', length: 6 } } }
    const taken = extractSecrets(written, ['auth.password'])
    expect(taken).toEqual({
      values: { auth: { user: 'ada', password: { length: 6 } } },
      secrets: { 'auth.password.value': 'geheim' },
    })
    expect(withSecrets(taken.values, taken.secrets)).toEqual(written)
    expect(diffLines({}, written, ['auth.password']).join()).not.toContain('geheim')
    const typing = { 'auth.password': 'v', 'auth.password.val': 'ge', other: 'x' }
    expect(replaceSecrets(typing, taken.secrets, ['auth.password'])).toEqual({ ...taken.secrets, other: 'x' })
  })
})

describe('what the bundled packages use', () => {
  const own = {
    type: 'object',
    properties: {
      username: {
        type: 'string',
        pattern: '^[a-z]+$',
        not: { anyOf: [{ const: 'postgres' }, { pattern: '^pg_' }] },
        description: 'Lowercase letters.',
      },
      extra: {
        type: 'object',
        propertyNames: { pattern: '^[a-z]+$' },
        additionalProperties: { type: ['string', 'number'] },
      },
    },
  }
  test('a reserved name is refused at its field', () => {
    expect(validateValues(own, { username: 'postgres' })).toEqual({ username: [formTexts.reserved] })
  })
  test('a pattern mismatch is reported with the expected format', () => {
    expect(validateValues(own, { username: 'A' })).toEqual({ username: [formTexts.pattern(['lowercase letters'], [])] })
  })
  test.each([
    [
      '^[a-z][a-z0-9_]{0,62}$',
      formTexts.pattern(['lowercase letters', 'digits', 'underscores'], ['a lowercase letter'], 63),
    ],
    [
      '^[A-Za-z_][A-Za-z0-9_]*$',
      formTexts.pattern(
        ['lowercase letters', 'uppercase letters', 'digits', 'underscores'],
        ['a lowercase letter', 'an uppercase letter', 'an underscore'],
      ),
    ],
    ['^[a-z0-9-]{1,20}$', formTexts.pattern(['lowercase letters', 'digits', 'hyphens'], [], 20)],
    ['^[a-z/]+$', ''],
    ['^(a|b)$', ''],
    ['[a-z]+', ''],
    ['^[^a-z]+$', ''],
  ])('%s in words', (pattern, words) => expect(patternSentence(pattern)).toBe(words))
  test('a constraint is reported with the message from the schema', () => {
    const worded = (pattern: string, words: string) => ({
      type: 'string',
      if: { pattern },
      else: { const: words, not: { const: words } },
    })
    const schema = {
      type: 'object',
      properties: {
        heap: worded('^[0-9]+m$', 'an amount such as 512m'),
        names: { type: 'array', items: worded('^[a-z]+$', 'a name') },
        extra: {
          type: 'object',
          propertyNames: worded('^[a-z]+$', 'a name of a setting'),
          additionalProperties: worded('^[^\\n]*$', 'one line'),
        },
        size: { ...worded('^[0-9]+Gi$', 'an amount such as 10Gi'), 'x-form': { widget: 'quantity' } },
      },
    }
    expect(validateValues(schema, { heap: '512m', names: ['a'], extra: { a: 'b' }, size: '1Gi' })).toEqual({})
    expect(validateValues(schema, { heap: '512', names: ['a', 'A'], extra: { a: 'b\nc' }, size: '1' })).toEqual({
      heap: [formTexts.mustBe('an amount such as 512m')],
      'names.1': [formTexts.mustBe('a name')],
      'extra.a': [formTexts.mustBe('one line')],
      size: [formTexts.mustBeAboveZero('an amount such as 10Gi')],
    })
    expect(validateValues(schema, { extra: { A: 'b' } })).toEqual({
      extra: [formTexts.namesMustBe('a name of a setting')],
    })
    expect(Object.keys(validateValues(schema, { heap: 'an amount such as 512m' }))).toEqual(['heap'])
  })
  test('an invalid quantity without a custom message is reported with an example', () => {
    const amount = (unit: string) => ({
      type: 'object',
      properties: { size: { type: 'string', pattern: '^[1-9][0-9]*(Gi|m)$', 'x-form': { widget: 'quantity', unit } } },
    })
    expect(validateValues(amount('GiB'), { size: '10GB' })).toEqual({
      size: [formTexts.noAmount('10Gi')],
    })
    expect(validateValues(amount('cores'), { size: 'x' })).toEqual({
      size: [formTexts.noAmount('500m')],
    })
  })
  test('errors inside a list are reported at the list, with their position', () => {
    const errors = {
      'models.0.weight': [formTexts.maximum(100)],
      models: [formTexts.maxItems(2)],
      modelsDir: ['No.'],
    }
    expect(errorsAt(errors, 'models')).toEqual([`Entry 1, weight: ${formTexts.maximum(100)}`, formTexts.maxItems(2)])
    expect(errorsAt(errors, 'other')).toEqual([])
  })
  test('free-form settings are validated by key and type', () => {
    expect(Object.keys(validateValues(own, { extra: { Big: 1 } }))[0]).toMatch(/^extra/)
    expect(validateValues(own, { extra: { small: true } })).toEqual({
      'extra.small': [formTexts.mustBe('text or a number')],
    })
  })
})

describe('secrets in the entries of lists', () => {
  const paths = ['users.*.password']
  const values: Values = {
    users: [
      { name: 'ana', password: 'one' },
      { name: 'ben', password: 'two' },
    ],
  }
  test('become numbered masks, and are restored wherever their mask moved', () => {
    const { values: masked, hidden } = hideSecrets(values, paths)
    expect(JSON.stringify(masked)).not.toMatch(/one|two/)
    expect(showSecrets(masked, paths, hidden)).toEqual(values)
    const [, ben] = masked.users as Values[]
    expect(showSecrets({ users: [{ ...ben, name: 'bea' }] }, paths, hidden)).toEqual({
      users: [{ name: 'bea', password: 'two' }],
    })
    expect(showSecrets({ users: [{ password: 'new' }, { password: '••••••' }] }, paths, hidden)).toEqual({
      users: [{ password: 'new' }, {}],
    })
  })
  test('are left out of what is stored', () => {
    expect(withoutSecrets(values, paths)).toEqual({ users: [{ name: 'ana' }, { name: 'ben' }] })
  })
})

test('the mask of a stored secret is not validated', () => {
  const schema = { type: 'object', properties: { url: { type: 'string', pattern: '^postgres://' } } }
  expect(validateValues(schema, { url: '••••' })).toEqual({})
  expect(Object.keys(validateValues(schema, { url: 'other' }))).toEqual(['url'])
})

test.each([
  'http://json-schema.org/schema#',
  'http://json-schema.org/draft-06/schema#',
  'https://json-schema.org/draft-07/schema#',
  'https://json-schema.org/draft/2020-12/schema',
])('a chart that declares %s is validated, also beside a part of another draft', ($schema) => {
  const cache = { $schema: 'http://json-schema.org/draft-04/schema#', type: 'object', required: ['a "b"'] }
  const schema = { $schema, type: 'object', properties: { replicas: { type: 'integer', minimum: 1 }, cache } }
  expect(validateValues(schema, { replicas: 0, cache: {} })).toEqual({
    replicas: [formTexts.minimum(1)],
    'cache.a "b"': [formTexts.missing],
  })
})
