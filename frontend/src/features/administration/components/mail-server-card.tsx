/** The form of the portal's mail server. */
import { useMutation } from '@tanstack/react-query'
import { type ChangeEvent, type FormEvent, type ReactElement, useState } from 'react'
import { api } from '../../../api/client'
import type { PortalMail } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { FormProblem, fieldErrors } from '../../../components/form-problem'
import { toast } from '../../../components/toasts'
import { saveForm } from '../../../lib/save-form'
import { useRefreshAdministration } from '../api/refresh'

const ports = { starttls: '587', tls: '465', off: '25' }
type Security = keyof typeof ports

const fieldsOf = ({ server, secrets_version }: PortalMail) => ({ ...server, secrets_version })
const formOf = ({ server }: PortalMail) => ({
  ...(server ?? { host: '', security: 'starttls' as Security, username: '', sender: '' }),
  port: String(server?.port ?? ports.starttls),
  password: '',
})

export function MailServerCard({ mail }: { mail: PortalMail }): ReactElement {
  const refresh = useRefreshAdministration()
  const [opened, setOpened] = useState(mail)
  const [form, setForm] = useState(formOf(mail))
  const [isRemoving, setRemoving] = useState(false)
  const onSuccess = (saved: PortalMail) => {
    setOpened(saved)
    setForm(formOf(saved))
    setRemoving(false)
    toast(`The mail server was ${saved.server ? 'saved' : 'removed'}.`)
    return refresh()
  }
  const save = useMutation({
    mutationFn: () => {
      const body = { ...form, port: Number(form.port) }
      const wanted = { ...fieldsOf(opened), ...body }
      return saveForm('put', '/admin/mail/', { opened: fieldsOf(opened), fieldsOf, wanted, body })
    },
    onSuccess,
  })
  const remove = useMutation({
    mutationFn: () => api.delete('/admin/mail/', {}).then(() => api.get('/admin/mail/', {})),
    onSuccess,
  })
  const disabled = mail.is_from_environment
  const field = (name: keyof typeof form) => ({
    value: form[name],
    disabled,
    errors: fieldErrors(save.error)[name],
    onChange: (event: ChangeEvent<HTMLInputElement>) => setForm({ ...form, [name]: event.target.value }),
  })
  const setSecurity = (security: Security) =>
    setForm({ ...form, security, port: form.port === ports[form.security] ? ports[security] : form.port })
  const submit = (event: FormEvent) => {
    event.preventDefault()
    save.mutate()
  }
  return (
    <section className="card" aria-labelledby="server-head">
      <header>
        <h2 id="server-head">Mail server</h2>
      </header>
      <form className="pad stack" onSubmit={submit}>
        {!mail.server && (
          <p className="dim">No mail server is set, so invitation and reset links must be shared manually.</p>
        )}
        {disabled && <p className="dim">ANYWHERE_EMAIL_URL sets this server. Remove it to set one here.</p>}
        <div className="fields">
          <Field label="Host" required placeholder="smtp.example.org" {...field('host')} />
          <Field label="Sender" required placeholder="anywhere@example.org" {...field('sender')} />
          <div className="field">
            <label htmlFor="mail-security">Encryption</label>
            <select
              className="in"
              id="mail-security"
              value={form.security}
              disabled={disabled}
              onChange={(event) => setSecurity(event.target.value as Security)}
            >
              <option value="starttls">STARTTLS</option>
              <option value="tls">TLS</option>
              <option value="off">None</option>
            </select>
            {form.security === 'off' && <span className="help">Links and the password are sent in the clear.</span>}
          </div>
          <Field label="Port" type="number" required min={1} max={65535} {...field('port')} />
          <Field label="User name" autoComplete="off" help="Empty if the server needs none." {...field('username')} />
          {!disabled && (
            <Field
              label="Password"
              type="password"
              autoComplete="new-password"
              help={opened.server?.username ? 'Leave it empty to keep the stored one.' : undefined}
              {...field('password')}
            />
          )}
        </div>
        <FormProblem error={save.error} fields={Object.keys(form)} />
        {!disabled && (
          <div className="row">
            <Button type="submit" variant="main" busy={save.isPending}>
              Save
            </Button>
            {mail.server && (
              <Button variant="danger" onClick={() => setRemoving(true)}>
                Remove
              </Button>
            )}
          </div>
        )}
      </form>
      {isRemoving && (
        <ConfirmDialog
          title="Remove the mail server"
          opened
          danger
          verb="Remove"
          busy={remove.isPending}
          problem={remove.error}
          onClose={() => setRemoving(false)}
          onConfirm={() => remove.mutate()}
        >
          <p>Invitations, password resets and alerts are no longer mailed.</p>
        </ConfirmDialog>
      )}
    </section>
  )
}
