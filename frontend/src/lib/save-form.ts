/** Saving a form that sends whole fields, without overwriting what somebody else changed while it was open. */
import { api, lastTag, Problem } from '../api/client'
import type { Json } from '../api/types'
import { sameJson } from './form/values'

export const editTexts = {
  title: 'This was changed in the meantime',
  changed: (fields: string[]) =>
    `Nothing was saved: somebody else changed ${fields.map((field) => field.replaceAll('_', ' ')).join(', ')}. ` +
    'Reload the page, and make your change again.',
}

/**
 * Sends `body` unless one of `fields` differs from what the form was `opened` with. Only these are compared, since a
 * document also tells what changes by itself, such as the last delivery. `If-Match` covers the time since comparing.
 */
export async function saveForm<T extends object>(
  method: 'put' | 'patch',
  path: string,
  { opened, body, fields = Object.keys(body) }: { opened: T; body: object; fields?: string[] },
): Promise<T> {
  const now = await api.get<T>(path)
  const at = (document: T, field: string) => (document as Record<string, Json | undefined>)[field]
  const changed = fields.filter((field) => !sameJson(at(opened, field), at(now, field)))
  if (changed.length > 0) {
    const detail = editTexts.changed(changed)
    throw new Problem({ status: 412, code: 'request.changed_meanwhile', title: editTexts.title, detail })
  }
  return api[method]<T>(path, body, { tag: lastTag(path) })
}
