/** Shows a link that cannot be retrieved again. */
import type { ReactElement, ReactNode } from 'react'
import { Button } from './button'
import { CopyButton } from './copy-button'
import { Dialog } from './dialog'

export function OneTimeLinkDialog({
  title,
  link,
  onClose,
  children,
}: {
  title: string
  link: string
  onClose: () => void
  children: ReactNode
}): ReactElement {
  return (
    <Dialog
      title={title}
      opened
      onClose={onClose}
      size="32rem"
      footer={
        <Button variant="main" onClick={onClose}>
          Done
        </Button>
      }
    >
      {children}
      {link && (
        <>
          <code className="break">{link}</code>
          <div className="row">
            <CopyButton text={link} label="Copy link" />
            <span className="small dim">It will not be shown again.</span>
          </div>
        </>
      )}
    </Dialog>
  )
}
