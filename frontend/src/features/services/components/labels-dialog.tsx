/** Sets and removes the labels of a service. */
import { type FormEvent, type ReactElement, useRef, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Service } from '../../../api/types'
import { Button } from '../../../components/button'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { Icon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { labelText, readLabel } from '../../../lib/labels'
import { useLabelService } from '../api/label-service'

export function LabelsDialog({
  service,
  onClose,
}: {
  service: Pick<Service, 'id' | 'name' | 'labels'>
  onClose: () => void
}): ReactElement {
  const save = useLabelService(service.id)
  const [opened] = useState(service.labels)
  const [labels, setLabels] = useState(opened)
  const [text, setText] = useState('')
  const input = useRef<HTMLDivElement>(null)
  const problem = save.error ? asProblem(save.error) : null
  const withTyped = () => {
    const typed = readLabel(text)
    return typed ? { ...labels, [typed[0]]: typed[1] } : labels
  }
  const add = () => {
    setLabels(withTyped())
    setText('')
    input.current?.querySelector('input')?.focus()
  }
  const submit = (event: FormEvent) => {
    event.preventDefault()
    save.mutate({ opened, labels: withTyped() }, { onSuccess: onClose })
  }
  return (
    <Dialog title={`Labels of ${service.name}`} opened onClose={onClose} size="32rem">
      <form className="stack" onSubmit={submit}>
        <p className="small dim">
          Find services by their labels, and send their alerts to a channel of your team. Nothing changes on the
          cluster.
        </p>
        {Object.keys(labels).length > 0 && (
          <ul className="label-tags" aria-label="Labels">
            {Object.entries(labels).map(([name, value]) => (
              <li className="tag" key={name}>
                {labelText(name, value)}
                <button
                  type="button"
                  className="icon-btn"
                  aria-label={`Remove ${labelText(name, value)}`}
                  onClick={() =>
                    setLabels(Object.fromEntries(Object.entries(labels).filter(([each]) => each !== name)))
                  }
                >
                  <Icon name="x" />
                </button>
              </li>
            ))}
          </ul>
        )}
        <div className="row add-label" ref={input}>
          <Field
            label="Add a label"
            placeholder="team=payments"
            autoComplete="off"
            spellCheck={false}
            data-autofocus
            value={text}
            errors={problem?.fields.labels}
            onChange={(event) => setText(event.target.value)}
          />
          <Button onClick={add} disabled={readLabel(text) === null}>
            Add
          </Button>
        </div>
        {problem && !problem.fields.labels ? <ProblemPanel problem={problem} alert /> : null}
        <FormFooter busy={save.isPending} onCancel={onClose}>
          Save
        </FormFooter>
      </form>
    </Dialog>
  )
}
