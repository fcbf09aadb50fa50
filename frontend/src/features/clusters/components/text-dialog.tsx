/** A dialog that changes one line of text of a cluster. */
import type { UseMutationResult } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import { Button } from '../../../components/button'
import { Dialog } from '../../../components/dialog'
import { ProblemPanel } from '../../../components/problem-panel'

interface Props {
  title: string
  label: string
  help: string
  before: string
  placeholder?: string
  required?: boolean
  verb: string
  /** The name of the text in the API, where a refusal names it. */
  field: string
  save: UseMutationResult<unknown, Error, string>
  onClose: () => void
}

export function TextDialog(props: Props): ReactElement {
  const { field, save, before, onClose } = props
  const [text, setText] = useState(before)
  const error = save.error ? asProblem(save.error).fields[field]?.join(' ') : undefined
  const id = `cluster-${field.replaceAll('_', '-')}`
  return (
    <Dialog
      title={props.title}
      opened
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button
            variant="main"
            busy={save.isPending}
            disabled={text.trim() === before || (props.required && text.trim() === '')}
            onClick={() => save.mutate(text.trim(), { onSuccess: onClose })}
          >
            {props.verb}
          </Button>
        </>
      }
    >
      <div className={`field${error ? ' err' : ''}`}>
        <label htmlFor={id}>{props.label}</label>
        <input
          id={id}
          className="in"
          data-autofocus
          value={text}
          placeholder={props.placeholder}
          aria-invalid={Boolean(error)}
          aria-describedby={`${id}-help`}
          onChange={(event) => setText(event.target.value)}
        />
        <span className="help break" id={`${id}-help`}>
          {error ?? props.help}
        </span>
      </div>
      {save.error && !error ? <ProblemPanel problem={save.error} alert /> : null}
    </Dialog>
  )
}
