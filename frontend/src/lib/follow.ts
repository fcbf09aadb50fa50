/** Navigation to the page of a newly started operation. */
import { useNavigate } from '@tanstack/react-router'

/**
 * Navigates to an operation once the portal has accepted it. Awaits the promise instead of a mutation callback, since
 * the calling component may have unmounted by then. The caller displays any error.
 */
export function useFollow(org: string): (started: Promise<{ id: string }>) => void {
  const navigate = useNavigate()
  return (started) =>
    void started.then(
      (operation) => navigate({ to: '/o/$org/operations/$id', params: { org, id: operation.id } }),
      () => undefined,
    )
}
