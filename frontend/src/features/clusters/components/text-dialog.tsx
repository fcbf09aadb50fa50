/** A dialog that edits one text field of a cluster. */
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Cluster } from '../../../api/types'
import { Button } from '../../../components/button'
import { Dialog } from '../../../components/dialog'
import { ProblemPanel } from '../../../components/problem-panel'
import { type ClusterText, useChangeCluster } from '../api/change-cluster'

interface Props {
  title: string
  label: string
  help: string
  placeholder?: string
  required?: boolean
  verb: string
  cluster: Cluster
  field: ClusterText
  onClose: () => void
}

export function TextDialog(props: Props): ReactElement {
  const { field, onClose } = props
  const [opened] = useState(props.cluster)
  const save = useChangeCluster(opened, field)
  const before = opened[field] ?? ''
  const [text, setText] = useState(before)
  const error = save.error ? asProblem(save.error).fields[field]?.join(' ') : undefined
  const id = `cluster-${field.replaceAll('_', '-')}`
  const submit = (event: FormEvent) => {
    event.preventDefault()
    save.mutate(text.trim(), { onSuccess: onClose })
  }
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
            type="submit"
            form={`${id}-form`}
          >
            {props.verb}
          </Button>
        </>
      }
    >
      <form id={`${id}-form`} className={`field${error ? ' err' : ''}`} onSubmit={submit}>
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
      </form>
      {save.error && !error ? <ProblemPanel problem={save.error} alert /> : null}
    </Dialog>
  )
}
