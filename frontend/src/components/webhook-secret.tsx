/** Shows or replaces the secret with which a git host signs its webhook. It is fetched on the click. */
import { useMutation } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { Button } from './button'
import { CodeBlock } from './code-block'
import { Dialog, FormFooter } from './dialog'
import { ProblemPanel } from './problem-panel'

export function WebhookSecret({ reveal }: { reveal: (renew: boolean) => Promise<{ secret: string }> }): ReactElement {
  const secret = useMutation({ mutationFn: reveal, gcTime: 0 })
  const [isRenewing, setRenewing] = useState(false)
  const close = () => setRenewing(false)
  return (
    <>
      <div className="row">
        <Button small busy={secret.isPending} onClick={() => (secret.data ? secret.reset() : secret.mutate(false))}>
          {secret.data ? 'Hide the secret' : 'Show the secret'}
        </Button>
        <Button small onClick={() => setRenewing(true)}>
          Replace the secret
        </Button>
      </div>
      {secret.data && <CodeBlock text={secret.data.secret} label="the webhook secret" />}
      {secret.error ? <ProblemPanel problem={secret.error} alert /> : null}
      <Dialog title="Replace the webhook secret" opened={isRenewing} onClose={close}>
        <form
          className="stack"
          onSubmit={(event) => {
            event.preventDefault()
            secret.mutate(true, { onSettled: close })
          }}
        >
          <p>The webhook is refused until your git host has the new secret.</p>
          <FormFooter busy={secret.isPending} onCancel={close}>
            Replace
          </FormFooter>
        </form>
      </Dialog>
    </>
  )
}
