/** Shown when a page's event stream is disconnected. */
import type { ReactElement } from 'react'

export function ConnectionLost(): ReactElement {
  return (
    <p className="note v-unknown" role="status">
      Connection lost. Reconnecting… This page may be out of date.
    </p>
  )
}
