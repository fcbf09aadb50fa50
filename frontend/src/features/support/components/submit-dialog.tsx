/** A dialog with a form that sends one request. */
import type { FormEvent, ReactElement, ReactNode } from 'react'
import { Dialog, FormFooter } from '../../../components/dialog'
import { FormProblem } from '../../../components/form-problem'

interface Props {
  title: string
  verb: string
  request: { isPending: boolean; error: unknown }
  /** The fields that show their own errors. */
  fields?: string[]
  onSubmit: (data: FormData) => void
  onClose: () => void
  children: ReactNode
}

export function SubmitDialog({ title, verb, request, fields = [], onSubmit, onClose, children }: Props): ReactElement {
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    onSubmit(new FormData(event.currentTarget))
  }
  return (
    <Dialog title={title} opened onClose={onClose} size="34rem">
      <form className="stack" onSubmit={submit}>
        {children}
        <FormProblem error={request.error} fields={fields} />
        <FormFooter busy={request.isPending} onCancel={onClose}>
          {verb}
        </FormFooter>
      </form>
    </Dialog>
  )
}
