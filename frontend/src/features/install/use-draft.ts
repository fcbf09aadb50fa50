/** Keeps the draft in browser storage for the lifetime of the tab. */
import { useCallback, useState } from 'react'
import { withoutSecrets } from '../../lib/form/masks'
import { type InstallDraft, initialDraft } from './rules/draft'

const keyOf = (id: string) => `anywhere.install.${id}`

function stored(id: string): string | null {
  try {
    return sessionStorage.getItem(keyOf(id))
  } catch {
    return null
  }
}

/**
 * The draft and its setter: the stored draft, else `former`; `wished` from the URL overrides both. Values at
 * `secretPaths` are not stored.
 */
export function useDraft(
  id: string,
  former: Partial<InstallDraft>,
  wished: Partial<InstallDraft>,
): [InstallDraft, (change: Partial<InstallDraft>, secretPaths: string[]) => void] {
  const [draft, setDraft] = useState<InstallDraft>(() => initialDraft(stored(id), former, wished))
  const change = useCallback(
    (part: Partial<InstallDraft>, secretPaths: string[]) =>
      setDraft((before) => {
        const after = { ...before, ...part }
        try {
          sessionStorage.setItem(
            keyOf(id),
            JSON.stringify({ ...after, values: withoutSecrets(after.values, secretPaths) }),
          )
        } catch {
          /* full or blocked storage only loses the draft */
        }
        return after
      }),
    [id],
  )
  return [draft, change]
}

/** Clears the draft once the service is created. */
export function clearDraft(id: string): void {
  try {
    sessionStorage.removeItem(keyOf(id))
  } catch {
    /* nothing to clear */
  }
}
