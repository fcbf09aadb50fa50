/** The button for entering a Prometheus endpoint that the portal did not discover. */
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem } from '../api/client'
import { useChooseEndpoint } from '../lib/monitoring'
import { Button } from './button'
import { Dialog, FormFooter } from './dialog'
import { Field } from './field'
import { ProblemPanel } from './problem-panel'

function Form({ cluster, onClose }: { cluster: string; onClose: () => void }): ReactElement {
  const choose = useChooseEndpoint(cluster)
  const problem = choose.error ? asProblem(choose.error) : null
  const fields = problem?.fields ?? {}
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    const text = (name: string) => String(form.get(name)).trim()
    const endpoint = { namespace: text('namespace'), service: text('service'), port: Number(text('port')) || 0 }
    choose.mutate(endpoint, { onSuccess: onClose })
  }
  return (
    <form className="stack" onSubmit={submit} noValidate>
      <p>Enter its Kubernetes Service on this cluster. It must serve HTTP without authentication.</p>
      <Field label="Namespace" name="namespace" autoCapitalize="none" errors={fields['endpoint.namespace']} />
      <Field label="Service" name="service" autoCapitalize="none" errors={fields['endpoint.service']} />
      <Field label="Port" name="port" inputMode="numeric" defaultValue="9090" errors={fields['endpoint.port']} />
      {problem && Object.keys(fields).length === 0 && <ProblemPanel problem={problem} alert />}
      <FormFooter busy={choose.isPending} onCancel={onClose}>
        Use
      </FormFooter>
    </form>
  )
}

export function PrometheusEndpointDialog({ cluster }: { cluster: string }): ReactElement {
  const [asking, setAsking] = useState(false)
  const close = () => setAsking(false)
  return (
    <>
      <Button onClick={() => setAsking(true)}>Use your own Prometheus</Button>
      <Dialog title="Use your own Prometheus" opened={asking} onClose={close} size="32rem">
        <Form cluster={cluster} onClose={close} />
      </Dialog>
    </>
  )
}
