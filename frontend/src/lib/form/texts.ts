/** UI strings for forms and validation. */
import { formatList } from '../format'

export const formTexts = {
  missing: 'Enter a value.',
  reserved: 'This value cannot be used here.',
  unknown: 'The package has no such value.',
  mustBe: (what: string) => `This must be ${what}.`,
  mustBeAboveZero: (what: string) => `This must be ${what}; 0 is not allowed.`,
  oneOf: (values?: unknown[]) => `Choose one of ${values?.map(String).join(', ') ?? 'the allowed values'}.`,
  namesMustBe: (what: string) => `Each name must be ${what}.`,
  noAmount: (example: string) => `This is not a valid quantity. Enter one above 0 with a unit, such as ${example}.`,
  minimum: (limit: unknown) => `The minimum is ${String(limit)}.`,
  exclusiveMinimum: (limit: unknown) => `This must be more than ${String(limit)}.`,
  maximum: (limit: unknown) => `The maximum is ${String(limit)}.`,
  exclusiveMaximum: (limit: unknown) => `This must be less than ${String(limit)}.`,
  multipleOf: (limit: unknown) => `This must be a multiple of ${String(limit)}.`,
  minLength: (limit: unknown) => `At least ${String(limit)} characters are required.`,
  maxLength: (limit: unknown) => `At most ${String(limit)} characters are allowed.`,
  minItems: (limit: unknown) => `At least ${String(limit)} are required.`,
  maxItems: (limit: unknown) => `At most ${String(limit)} are allowed.`,
  notUnique: 'Each entry must be unique.',
  wrongFormat: 'This does not have the format that the package expects.',
  wrongNameFormat: 'One of the names does not have the format that the package expects.',
  wrongCombination: 'The package does not accept this combination of values.',
  secretNotText: (path: string) => `${path} is a secret and must be a string. Put it in quotes.`,
  twice: (key: string) => `${key} appears twice. Remove one of them.`,
  emptyPassword:
    'This password is empty. Unless the chart generates one, the service may fail to start or run unprotected.',
  credentialsCopied: (service: string, namespace: string) =>
    `The credentials of ${service} are copied from ${namespace} for this service and kept up to date.`,
  pattern: (takes: string[], first: string[], longest?: number) => {
    const parts = [`allows ${formatList(takes)}`]
    if (first.length > 0) parts.push(`starts with ${formatList(first, 'or')}`)
    if (longest !== undefined) parts.push(`has at most ${longest} characters`)
    return `This ${formatList(parts)}.`
  },
  defaults: 'package defaults',
  more: 'More',
  less: 'Less',
  hasErrors: 'has errors',
}
