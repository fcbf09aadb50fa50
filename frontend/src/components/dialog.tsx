/** Dialogs: focus the first field, trap and restore focus, close on Esc; full screen on mobile. */
import { Modal } from '@mantine/core'
import '@mantine/core/styles/UnstyledButton.layer.css'
import '@mantine/core/styles/CloseButton.css'
import '@mantine/core/styles/ModalBase.css'
import '@mantine/core/styles/Modal.css'
import '@mantine/core/styles/Overlay.css'
import '@mantine/core/styles/Paper.css'
import { useMediaQuery } from '@mantine/hooks'
import { type FormEvent, type ReactElement, type ReactNode, useId, useLayoutEffect, useRef, useState } from 'react'
import { useRestoreFocus } from '../lib/restore-focus'
import { Button } from './button'
import { ChangeProblem } from './changed-meanwhile'
import { ProblemPanel } from './problem-panel'

const fields = 'input:not([type="hidden"], [type="radio"]), input[type="radio"]:checked, textarea, select'

/** Sets the initial focus: the autofocus element, else the first field, else the first (harmless) footer button. */
function Body({ children, footer }: { children: ReactNode; footer?: ReactNode }): ReactElement {
  const body = useRef<HTMLDivElement>(null)
  const foot = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    if (body.current?.querySelector('[data-autofocus]')) return
    const field = [...(body.current?.querySelectorAll<HTMLInputElement>(fields) ?? [])].find((each) => !each.disabled)
    const first = field ?? foot.current?.querySelector('button:not(:disabled)')
    first?.setAttribute('data-autofocus', '')
  }, [])
  return (
    <>
      <div className="stack" ref={body}>
        {children}
      </div>
      {footer && (
        <footer className="aw-modal-foot" ref={foot}>
          {footer}
        </footer>
      )}
    </>
  )
}

/** The submit button's click does the work. React would pass the event on to a form that the dialog was opened from. */
function stop(event: FormEvent): void {
  event.preventDefault()
  event.stopPropagation()
}

export function Dialog({
  title,
  opened,
  onClose,
  size = '44rem',
  footer,
  isForm = false,
  children,
}: {
  title: string
  opened: boolean
  onClose: () => void
  size?: string
  footer?: ReactNode
  /** Enter in a field clicks the footer's submit button. */
  isForm?: boolean
  children: ReactNode
}): ReactElement {
  const small = useMediaQuery('(max-width: 45em)')
  useRestoreFocus(opened)
  const body = <Body footer={footer}>{children}</Body>
  return (
    <Modal
      opened={opened}
      onClose={onClose}
      title={title}
      size={size}
      fullScreen={small}
      closeButtonProps={{ 'aria-label': 'Close' }}
      className="aw-modal"
      attributes={{ header: { role: 'none' } }}
    >
      {isForm ? (
        <form noValidate onSubmit={stop}>
          {body}
        </form>
      ) : (
        body
      )}
    </Modal>
  )
}

/** The footer of a dialog form: Cancel and the submit button. */
export function FormFooter({
  busy,
  onCancel,
  children,
}: {
  busy: boolean
  onCancel: () => void
  children: string
}): ReactElement {
  return (
    <footer className="aw-modal-foot">
      <Button onClick={onCancel}>Cancel</Button>
      <Button type="submit" variant="main" busy={busy}>
        {children}
      </Button>
    </footer>
  )
}

/**
 * Confirms an action that affects a cluster. `children` describes the effect; buttons are verbs. `typeName` disables
 * the button until the name is typed: use it only for permanent data loss. Enter in a field confirms, but a dangerous
 * action only by its typed name.
 */
export function ConfirmDialog({
  title,
  opened,
  onClose,
  verb,
  keep = 'Cancel',
  danger = false,
  busy = false,
  disabled = false,
  typeName,
  problem,
  onTop,
  onConfirm,
  children,
}: {
  title: string
  opened: boolean
  onClose: () => void
  verb: string
  keep?: string
  danger?: boolean
  busy?: boolean
  /** Set while a child field has a validation error. */
  disabled?: boolean
  typeName?: string
  problem?: unknown
  /** Rebases on the newer state of the service after a conflict. */
  onTop?: (generation: number) => void
  onConfirm: () => void
  children: ReactNode
}): ReactElement {
  const [typed, setTyped] = useState('')
  const id = useId()
  const ready = !disabled && (!typeName || typed === typeName)
  const close = () => {
    setTyped('')
    onClose()
  }
  return (
    <Dialog
      title={title}
      opened={opened}
      onClose={close}
      size="32rem"
      isForm
      footer={
        <>
          <Button onClick={close}>{keep}</Button>
          <Button
            type={danger && !typeName ? 'button' : 'submit'}
            variant={danger ? 'danger' : 'main'}
            busy={busy}
            disabled={!ready}
            onClick={onConfirm}
          >
            {verb}
          </Button>
        </>
      }
    >
      <div>{children}</div>
      {typeName && (
        <div className="field">
          <label htmlFor={id}>
            Type <code>{typeName}</code> to confirm
          </label>
          <input
            id={id}
            className="in mono"
            autoComplete="off"
            value={typed}
            onChange={(event) => setTyped(event.target.value)}
          />
        </div>
      )}
      {problem ? (
        onTop ? (
          <ChangeProblem problem={problem} onTop={onTop} />
        ) : (
          <ProblemPanel problem={problem} alert />
        )
      ) : null}
    </Dialog>
  )
}
