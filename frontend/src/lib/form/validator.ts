/** The JSON Schema validator of all forms. It needs no eval. */

import { Validator } from '@cfworker/json-schema'

const withoutDialect = (key: string, value: unknown) =>
  key === '$schema' && typeof value === 'string' ? undefined : value

/**
 * Reads every schema as draft 7. Charts also declare draft 6, an unversioned URI or several drafts in one file,
 * for which the library throws. The portal validates the values again, by the declared draft.
 */
export function validatorOf(schema: object): Validator {
  return new Validator(JSON.parse(JSON.stringify(schema, withoutDialect)), { defaultDraft: '7', shortCircuit: false })
}
