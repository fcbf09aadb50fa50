/** Why the package's panels are empty, with a link to the value that enables them. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Metrics } from '../../../../api/types'
import { useMayChange } from '../../../../lib/session'

export function HintNote({ hint, org, id }: { hint: Metrics['hint']; org: string; id: string }): ReactElement | null {
  const mayChange = useMayChange()
  if (!hint) return null
  return (
    <div className="note" role="status">
      <div className="grow break">
        <p>{hint.detail}</p>
        {hint.setting && mayChange && (
          <p>
            <Link to="/o/$org/services/$id/values" params={{ org, id }} search={{ do: 'change' }}>
              Set {hint.setting} in its values
            </Link>
          </p>
        )}
        {hint.setting && !mayChange && <p className="dim">Owners and members can enable {hint.setting}.</p>}
      </div>
    </div>
  )
}
