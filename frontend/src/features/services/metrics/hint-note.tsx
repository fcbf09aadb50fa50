/** Why the package's panels are empty, with the button that fills them. */
import type { ReactElement } from 'react'
import type { Metrics } from '../../../api/types'
import { TurnOnButton } from '../components/change-dialog'

export function HintNote({ hint }: { hint: Metrics['hint'] }): ReactElement | null {
  if (!hint) return null
  const label = hint.code === 'metrics.off' ? 'Turn on metrics' : 'Create the PodMonitor'
  return (
    <div className="note" role="status">
      <p className="grow break">{hint.detail}</p>
      {hint.setting && <TurnOnButton path={hint.setting} label={label} />}
    </div>
  )
}
