/** A dialog whose body is a form, and the parts that the forms of projects share. */
import { type ReactElement, type ReactNode, useId } from 'react'
import { Button } from '../../../components/button'
import { Dialog } from '../../../components/dialog'
import { FormProblem } from '../../../components/form-problem'
import { Icon } from '../../../components/icon'

export function FormDialog({
  title,
  verb,
  request,
  fields = [],
  disabled,
  onSubmit,
  onClose,
  children,
}: {
  title: string
  verb: string
  request: { isPending: boolean; error: unknown }
  /** Those that show their own errors. */
  fields?: string[]
  disabled?: boolean
  onSubmit: () => void
  onClose: () => void
  children: ReactNode
}): ReactElement {
  return (
    <Dialog title={title} opened onClose={onClose} size="38rem">
      <form
        className="stack"
        onSubmit={(event) => {
          event.preventDefault()
          onSubmit()
        }}
      >
        {children}
        <FormProblem error={request.error} fields={fields} />
        <footer className="aw-modal-foot">
          <Button onClick={onClose}>Cancel</Button>
          <Button type="submit" variant="main" busy={request.isPending} disabled={disabled}>
            {verb}
          </Button>
        </footer>
      </form>
    </Dialog>
  )
}

/** `hasError` opens it; only the user closes it. */
export function Advanced({ hasError, children }: { hasError?: boolean; children: ReactNode }): ReactElement {
  return (
    <details
      ref={(fold) => {
        if (fold && hasError) fold.open = true
      }}
    >
      <summary>
        <Icon name="right" className="chev" />
        Advanced
      </summary>
      <div className="stack advanced-fields">{children}</div>
    </details>
  )
}

/** A checkbox, or with `group` a radio button. */
export function Choice({
  label,
  help,
  group,
  checked,
  onChange,
}: {
  label: string
  help?: string
  group?: string
  checked: boolean
  onChange: (checked: boolean) => void
}): ReactElement {
  const id = useId()
  return (
    <div className="copy-option">
      <input
        id={id}
        type={group ? 'radio' : 'checkbox'}
        name={group}
        checked={checked}
        aria-describedby={help && `${id}-help`}
        onChange={(event) => onChange(event.target.checked)}
      />
      <div className="grow break">
        <label htmlFor={id}>{label}</label>
        {help && (
          <p id={`${id}-help`} className="small faint">
            {help}
          </p>
        )}
      </div>
    </div>
  )
}
