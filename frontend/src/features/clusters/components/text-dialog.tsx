/** A dialog that edits one text field of a cluster. */
import { type ReactElement, useState } from 'react'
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
