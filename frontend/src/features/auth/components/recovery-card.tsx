/** An administrator's help for a person or an organization that is locked out. */
import { useMutation } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useState } from 'react'
import { api } from '../../../api/client'
import { Button } from '../../../components/button'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { toast } from '../../../components/toasts'
import { Card } from './card'
import { SignInProblem } from './sign-in-problem'

const ways = [
  {
    field: 'email',
    verb: 'Reset second factors',
    label: 'Email',
    effect:
      'Make sure who is asking. This removes their second factors, and ends the sessions and tokens that used one.',
    done: 'The second factors are removed.',
  },
  {
    field: 'organization',
    verb: 'Unlock an organization',
    label: 'Short name of the organization',
    effect: 'It stops requiring single sign-on, so that an owner with a password can repair the provider.',
    done: 'The organization no longer requires single sign-on.',
  },
]
type Way = (typeof ways)[number]

function RecoveryDialog({ way, onClose }: { way: Way; onClose: () => void }): ReactElement {
  const recover = useMutation({
    mutationFn: (who: string) => api.post('/admin/authentication/recover/', { body: { [way.field]: who } }),
    onSuccess: () => {
      toast(way.done)
      onClose()
    },
  })
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    recover.mutate(String(new FormData(event.currentTarget).get('who')))
  }
  return (
    <Dialog title={way.verb} opened onClose={onClose} size="32rem">
      <form className="stack" onSubmit={submit}>
        <p>{way.effect}</p>
        <Field label={way.label} name="who" required />
        <SignInProblem error={recover.error} />
        <FormFooter busy={recover.isPending} onCancel={onClose}>
          {way.verb}
        </FormFooter>
      </form>
    </Dialog>
  )
}

export function RecoveryCard(): ReactElement {
  const [open, setOpen] = useState<Way | null>(null)
  return (
    <Card title="Recovery">
      <p className="dim">For a person who has lost their second factor, or an organization whose provider fails.</p>
      <div className="row">
        {ways.map((way) => (
          <Button key={way.field} onClick={() => setOpen(way)}>
            {way.verb}
          </Button>
        ))}
      </div>
      {open && <RecoveryDialog way={open} onClose={() => setOpen(null)} />}
    </Card>
  )
}
