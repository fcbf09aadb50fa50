/** Adds or changes a policy, and shows what it would do while the form is filled in. */
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, Fragment, type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Policy, Values } from '../../../api/types'
import { Dialog, FormFooter } from '../../../components/dialog'
import { ProblemPanel } from '../../../components/problem-panel'
import { Until } from '../../../components/time'
import { previewQuery, useSavePolicy } from '../api/policies'
import { useService } from '../use-service'
import type { PolicyForm } from './form-parts'

export function NextRuns({ runs }: { runs: string[] }): ReactElement | null {
  if (runs.length === 0) return null
  return (
    <p className="small dim">
      Next, in your time:
      {runs.map((run, index) => (
        <Fragment key={run}>
          {index ? ', ' : ' '}
          <Until at={run} />
        </Fragment>
      ))}
    </p>
  )
}

export function PolicyDialog({
  form,
  options,
  policy,
  onClose,
}: {
  form: PolicyForm
  options: Values
  policy?: Policy
  onClose: () => void
}): ReactElement {
  const { service } = useService()
  const [initial] = useState(() => policy?.spec ?? form.initial(service, options))
  const [spec, setSpec] = useState(initial)
  const [settled] = useDebouncedValue(spec, 400)
  const preview = useQuery(previewQuery(service.id, form.kind, settled))
  const save = useSavePolicy(service.id)
  const error = save.error ?? (settled === initial ? null : preview.error)
  const set = (change: Values) => {
    save.reset()
    setSpec((before) => ({ ...before, ...change }))
  }
  const submit = (event: FormEvent) => {
    event.preventDefault()
    save.mutate({ opened: policy, kind: form.kind, spec }, { onSuccess: onClose })
  }
  return (
    <Dialog title={policy ? `${form.title} of ${service.name}` : form.add} opened onClose={onClose} size="34rem">
      <form className="stack" onSubmit={submit}>
        <form.Fields
          service={service}
          options={options}
          spec={spec}
          set={set}
          errors={error ? asProblem(error).fields : {}}
        />
        <div role="status" style={{ minHeight: '4em' }}>
          {!error && preview.data && (
            <>
              <p className="break">{preview.data.summary}.</p>
              <NextRuns runs={preview.data.next_runs} />
            </>
          )}
          {save.error ? <ProblemPanel problem={save.error} /> : null}
        </div>
        <FormFooter busy={save.isPending} onCancel={onClose}>
          Save
        </FormFooter>
      </form>
    </Dialog>
  )
}
