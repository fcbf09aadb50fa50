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

const at = (document: object, field: string) => (document as Record<string, Json | undefined>)[field]

/**
 * Sends `body` unless a field of `wanted` is by now neither what the form was `opened` with nor what it is to become.
 * Only these are compared, since a document also tells what changes by itself, such as the last delivery. `If-Match`
 * covers the time since comparing.
 */
export async function saveForm<T extends object>(
  method: 'put' | 'patch',
  path: string,
  { opened, body, wanted = body }: { opened: T; body: object; wanted?: object },
): Promise<T> {
  const now = await api.get<T>(path)
  const isForeign = (field: string) => [opened, wanted].every((own) => !sameJson(at(own, field), at(now, field)))
  const changed = Object.keys(wanted).filter(isForeign)
  if (changed.length > 0) {
    const detail = editTexts.changed(changed)
    throw new Problem({ status: 412, code: 'request.changed_meanwhile', title: editTexts.title, detail })
  }
  return api[method]<T>(path, body, { tag: lastTag(path) })
}
