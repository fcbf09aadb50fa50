/** The portal's mail server, and a test of it. */
import { useMutation, useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useState } from 'react'
import { api } from '../../api/client'
import { Button } from '../../components/button'
import { Field } from '../../components/field'
import { FormProblem, fieldErrors } from '../../components/form-problem'
import { SignInAndMailHead } from '../../components/sign-in-and-mail-head'
import { QueryView } from '../../components/states'
import { useMe } from '../../lib/session'
import { MailServerCard } from './components/mail-server-card'

function TestCard(): ReactElement {
  const [to, setTo] = useState(useMe().email)
  const send = useMutation({ mutationFn: () => api.post('/admin/mail/test/', { body: { to } }) })
  const submit = (event: FormEvent) => {
    event.preventDefault()
    send.mutate()
  }
  return (
    <section className="card" aria-labelledby="test-head">
      <header>
        <h2 id="test-head">Test the saved server</h2>
      </header>
      <form className="pad stack" onSubmit={submit}>
        <div className="fields">
          <Field
            label="Recipient"
            type="email"
            required
            value={to}
            errors={fieldErrors(send.error).to}
            onChange={(event) => setTo(event.target.value)}
          />
        </div>
        <FormProblem error={send.error} fields={['to']} />
        <div className="row">
          <Button type="submit" busy={send.isPending}>
            Send a test mail
          </Button>
          <span role="status">{send.isSuccess && 'The server accepted the mail.'}</span>
        </div>
      </form>
    </section>
  )
}

export function MailPage(): ReactElement {
  const query = useQuery({ queryKey: ['admin', 'mail'], queryFn: ({ signal }) => api.get('/admin/mail/', { signal }) })
  return (
    <>
      <SignInAndMailHead lead="The portal mails invitations, password resets and alerts." />
      <QueryView query={query} what="the mail server">
        {(mail) => (
          <>
            <MailServerCard mail={mail} />
            {mail.server && <TestCard key={JSON.stringify(mail)} />}
          </>
        )}
      </QueryView>
    </>
  )
}
