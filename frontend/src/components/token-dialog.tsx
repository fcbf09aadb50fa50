/** Shows a new token, once. */
import type { ReactElement } from 'react'
import { Button } from './button'
import { CodeBlock } from './code-block'
import { Dialog } from './dialog'
import { VerdictIcon } from './icon'

export function TokenDialog({
  name,
  token,
  onClose,
}: {
  name: string
  token: string
  onClose: () => void
}): ReactElement {
  return (
    <Dialog
      title={`Token ${name}`}
      opened
      onClose={onClose}
      size="36rem"
      footer={
        <Button variant="main" onClick={onClose}>
          Close
        </Button>
      }
    >
      <div className="note v-degraded">
        <VerdictIcon verdict="degraded" />
        <p>Copy it now. It will not be shown again.</p>
      </div>
      <CodeBlock text={token} label="token" />
      <p className="small dim">
        Send it as <code>Authorization: Bearer …</code> with each request to the API.
      </p>
    </Dialog>
  )
}
