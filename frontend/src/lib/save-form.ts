/** Saves a form without overwriting concurrent changes. */
import {
  api,
  apiUrl,
  asProblem,
  type Input,
  lastTag,
  type Method,
  type Output,
  Problem,
  type Route,
} from '../api/client'
import type { Json } from '../api/types'
import { sameJson } from './form/values'

const wordsOf = (field: string) => (field === 'secrets_version' ? 'the secrets' : field.replaceAll('_', ' '))

export const editTexts = {
  title: 'This was changed in the meantime',
  changed: (fields: string[]) =>
    `Nothing was saved: somebody else changed ${fields.map(wordsOf).join(', ')}. ` +
    'Reload the page, and make your change again.',
}

const CHANGED_MEANWHILE = 'request.changed_meanwhile'
const ATTEMPTS = 3

const at = (fields: object, name: string) => (fields as Record<string, Json | undefined>)[name] ?? null

interface Form<T> {
  /** The fields as the user saw them. */
  opened: object
  /** The desired fields, if the body has a different shape. */
  wanted?: object
  /** Extracts the fields from the resource, if it has a different shape. */
  fieldsOf?: (document: T) => object
}

/** The same form, but also rejected if the resource's hidden secrets have been replaced. */
export const withSecrets = <F extends { opened: { secrets_version: string }; body: object }>(form: F) => ({
  ...form,
  wanted: { ...form.body, secrets_version: form.opened.secrets_version },
})

/**
 * Sends `body` unless a field of `wanted` now differs from both its `opened` and its desired value. Only these fields
 * are compared, since a resource also has fields that change on their own, such as the last delivery. `If-Match` covers
 * the time since the comparison.
 */
export async function saveForm<M extends Exclude<Method, 'get'>, R extends Route<M> & Route<'get'>>(
  method: M,
  route: R,
  form: Input<M, R> & Form<Output<'get', R>>,
): Promise<Output<M, R>> {
  const { path, body, opened, wanted = body ?? {}, fieldsOf } = form
  // The compiler checks the callers; it cannot resolve the description for a route that is still generic.
  const resource = { path } as never
  for (let attempt = 1; ; attempt += 1) {
    const document = await api.get(route, resource)
    const now = fieldsOf ? fieldsOf(document) : (document as object)
    const isForeign = (name: string) => [opened, wanted].every((own) => !sameJson(at(own, name), at(now, name)))
    const changed = Object.keys(wanted).filter(isForeign)
    if (changed.length > 0) {
      const detail = editTexts.changed(changed)
      throw new Problem({ status: 412, code: CHANGED_MEANWHILE, title: editTexts.title, detail })
    }
    try {
      const send = api[method] as (route: R, options: object) => Promise<Output<M, R>>
      return await send(route, { path, body, tag: lastTag(apiUrl(route, resource)) })
    } catch (error) {
      if (asProblem(error).code !== CHANGED_MEANWHILE || attempt === ATTEMPTS) throw error
    }
  }
}
