/** The user's choices so far; they survive a reload, except for secrets. */
import type { Values } from '../../../api/types'
import { isTree } from '../../../lib/form/values'

export interface InstallDraft {
  /** Null uses the suggested name. */
  name: string | null
  namespace: string | null
  version: string | null
  plan: string | null
  cluster: string | null
  /** The ID of the chosen environment, which then decides cluster and namespace. */
  environment: string | null
  values: Values
  /** The excluded members of a stack. */
  without: string[]
  /** The hook timeout in seconds, as typed. */
  hookTimeout: string
}

export const emptyDraft: InstallDraft = {
  name: null,
  namespace: null,
  version: null,
  plan: null,
  cluster: null,
  environment: null,
  values: {},
  without: [],
  hookTimeout: '',
}

/** Parses a stored draft; returns an empty draft if there is none. */
export function readDraft(text: string | null): InstallDraft {
  if (!text) return emptyDraft
  try {
    const stored: unknown = JSON.parse(text)
    if (!isTree(stored)) return emptyDraft
    const word = (key: string) => (typeof stored[key] === 'string' ? (stored[key] as string) : null)
    return {
      name: word('name'),
      namespace: word('namespace'),
      version: word('version'),
      plan: word('plan'),
      cluster: word('cluster'),
      environment: word('environment'),
      values: isTree(stored.values) ? stored.values : {},
      without: Array.isArray(stored.without)
        ? stored.without.filter((each): each is string => typeof each === 'string')
        : [],
      hookTimeout: word('hookTimeout') ?? '',
    }
  } catch {
    return emptyDraft
  }
}

/** The stored draft, else one built from `former`, with the requested choices applied on top. */
export function initialDraft(
  text: string | null,
  former: Partial<InstallDraft>,
  wished: Partial<InstallDraft>,
): InstallDraft {
  return { ...(text ? readDraft(text) : { ...emptyDraft, ...former }), ...wished }
}

/** Maps "values.auth.database" in server errors to the form's "auth.database"; other keys are unchanged. */
export function serverErrors(fields: Record<string, string[]>): {
  values: Record<string, string[]>
  own: Record<string, string[]>
} {
  const values: Record<string, string[]> = {}
  const own: Record<string, string[]> = {}
  for (const [path, messages] of Object.entries(fields)) {
    if (path.startsWith('values.')) values[path.slice(7)] = messages
    else own[path] = messages
  }
  return { values, own }
}
