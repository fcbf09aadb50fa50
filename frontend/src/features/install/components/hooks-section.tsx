/** The chart's hook timeout, collapsed like the value groups. */
import type { ReactElement } from 'react'
import { HookTimeoutField } from '../../../components/hook-timeout-field'
import { Icon } from '../../../components/icon'
import { formTexts } from '../../../lib/form/texts'
import { hookTimeoutError } from '../../../lib/hook-timeout'

export function HooksSection({
  timeout,
  onTimeout,
}: {
  timeout: string
  onTimeout: (text: string) => void
}): ReactElement {
  const summary = timeout.trim() ? `${timeout.trim()} seconds each` : 'default timeout'
  return (
    <details className="more" style={{ marginTop: 'var(--aw-2)' }}>
      <summary>
        <Icon name="right" className="chev" />
        Hooks
        <span className="end">
          {hookTimeoutError(timeout) ? <b className="danger-text">{formTexts.hasErrors}</b> : summary}
        </span>
      </summary>
      <div className="fields">
        <HookTimeoutField
          value={timeout}
          whenEmpty="Leave empty for the package’s limit, or 30 minutes."
          onChange={onTimeout}
        />
      </div>
    </details>
  )
}
