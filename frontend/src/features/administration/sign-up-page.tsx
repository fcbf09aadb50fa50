/** Who may sign up, within which limits, and invitations to an organization of one's own. */
import { useMutation, useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useState } from 'react'
import { api, type Output } from '../../api/client'
import { Button } from '../../components/button'
import { Field } from '../../components/field'
import { FormProblem, fieldErrors } from '../../components/form-problem'
import { OneTimeLinkDialog } from '../../components/one-time-link'
import { SignInAndMailHead } from '../../components/sign-in-and-mail-head'
import { QueryView } from '../../components/states'
import { toast } from '../../components/toasts'
import { fullTime } from '../../lib/format'
import { saveForm } from '../../lib/save-form'
import { useRefreshAdministration } from './api/refresh'

type Settings = Output<'get', '/admin/sign-up/'>

function SettingsCard({ settings }: { settings: Settings }): ReactElement {
  const refresh = useRefreshAdministration()
  const [opened, setOpened] = useState(settings)
  const [admits, setAdmits] = useState(settings.admits)
  const [domains, setDomains] = useState(settings.domains.join(', '))
  const [isPublic, setPublic] = useState(settings.is_catalog_public)
  const save = useMutation({
    mutationFn: () => {
      const listed = admits === 'domains' ? domains.split(/[\s,]+/).filter(Boolean) : opened.domains
      const body = { admits, domains: listed, is_catalog_public: isPublic }
      return saveForm('patch', '/admin/sign-up/', { opened, body })
    },
    onSuccess: (saved) => {
      setOpened(saved)
      toast('The sign-up settings were saved.')
      return refresh()
    },
  })
  const submit = (event: FormEvent) => {
    event.preventDefault()
    save.mutate()
  }
  return (
    <section className="card" aria-labelledby="visitors-head">
      <header>
        <h2 id="visitors-head">Visitors</h2>
      </header>
      <form className="pad stack" onSubmit={submit}>
        {settings.obstacles.length > 0 && (
          <div className="note">
            <div className="grow break">
              <p>
                <b>{settings.admits === 'off' ? 'Sign-up cannot be turned on yet' : 'Sign-up is suspended'}</b>
              </p>
              {settings.obstacles.map((reason) => (
                <p key={reason}>{reason}</p>
              ))}
            </div>
          </div>
        )}
        <div className="fields">
          <div className="field">
            <label htmlFor="admits">Who can sign up</label>
            <select
              className="in"
              id="admits"
              value={admits}
              onChange={(event) => setAdmits(event.target.value as Settings['admits'])}
            >
              <option value="off">Nobody</option>
              <option value="domains">People with an email address at these domains</option>
              <option value="open">Anybody</option>
            </select>
          </div>
          {admits === 'domains' && (
            <Field
              label="Email domains"
              required
              placeholder="example.com, example.org"
              value={domains}
              errors={fieldErrors(save.error).domains}
              onChange={(event) => setDomains(event.target.value)}
            />
          )}
        </div>
        <label className="row tight">
          <input type="checkbox" checked={isPublic} onChange={() => setPublic(!isPublic)} /> Show public packages, with
          plans and prices, without signing in
        </label>
        <FormProblem error={save.error} fields={['domains']} />
        <div className="row">
          <Button type="submit" variant="main" busy={save.isPending}>
            Save
          </Button>
          {settings.is_catalog_public && <a href="/catalogue">Open the public catalogue</a>}
        </div>
      </form>
    </section>
  )
}

function InvitationsCard({ invitations }: Pick<Settings, 'invitations'>): ReactElement {
  const onSuccess = useRefreshAdministration()
  const invite = useMutation({
    mutationFn: (email: string) => api.post('/admin/sign-up/invite/', { body: { email } }),
    onSuccess,
  })
  const withdraw = useMutation({
    mutationFn: (email: string) => api.post('/admin/sign-up/withdraw/', { body: { email } }),
    onSuccess,
  })
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const form = event.currentTarget
    invite.mutate(String(new FormData(form).get('email')), { onSuccess: () => form.reset() })
  }
  return (
    <section className="card" aria-labelledby="invite-head">
      <header>
        <h2 id="invite-head">Invite somebody to an organization of their own</h2>
      </header>
      <form className="pad stack" onSubmit={submit}>
        <div className="fields">
          <Field
            label="Email"
            name="email"
            type="email"
            required
            help="This also works while sign-up is off. No sign-up limits apply."
            errors={fieldErrors(invite.error).email}
          />
        </div>
        <FormProblem error={invite.error} fields={['email']} />
        <div className="row">
          <Button type="submit" busy={invite.isPending}>
            Invite
          </Button>
        </div>
        {invitations.map(({ email, expires_at }) => (
          <div className="row" key={email}>
            <span className="grow break">
              {email} <span className="small dim">until {fullTime(expires_at)}</span>
            </span>
            <Button small aria-label={`Withdraw the invitation of ${email}`} onClick={() => withdraw.mutate(email)}>
              Withdraw
            </Button>
          </div>
        ))}
        <FormProblem error={withdraw.error} fields={[]} />
      </form>
      {invite.data && (
        <OneTimeLinkDialog title={`${invite.variables} is invited`} link={invite.data.link} onClose={invite.reset}>
          <p>If the portal has a mail server, they get a link by mail. You can also send them this one.</p>
        </OneTimeLinkDialog>
      )}
    </section>
  )
}

export function PortalSignUpPage(): ReactElement {
  const query = useQuery({
    queryKey: ['admin', 'sign-up'],
    queryFn: ({ signal }) => api.get('/admin/sign-up/', { signal }),
  })
  return (
    <>
      <SignInAndMailHead lead="Whoever signs up gets an organization of their own." />
      <QueryView query={query} what="the sign-up settings">
        {(settings) => (
          <>
            <SettingsCard settings={settings} />
            <InvitationsCard invitations={settings.invitations} />
            <section className="card" aria-labelledby="limits-head">
              <header>
                <h2 id="limits-head">Sign-up limits</h2>
              </header>
              <div className="pad stack">
                <p className="dim">A person's organizations share these limits until you remove them under People.</p>
                <ul>
                  {settings.limits.map(({ what, most }) => (
                    <li key={what}>
                      {what}: <b>{most}</b>
                    </li>
                  ))}
                </ul>
              </div>
            </section>
          </>
        )}
      </QueryView>
    </>
  )
}
