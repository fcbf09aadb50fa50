/** The part of the build settings for a company's network: authorities, proxy and logins for pulling images. */
import { type ReactElement, useId, useState } from 'react'
import type { BuildSettings } from '../../../api/types'
import { Button } from '../../../components/button'
import { Field } from '../../../components/field'

/** What the fields change. The proxy is sent only if it was edited, since it is shown without its login. */
export function networkChanges(form: FormData, opened: BuildSettings) {
  const all = (name: string) => form.getAll(name).map((value) => String(value).trim())
  const text = (name: string) => all(name)[0] ?? ''
  const removed = opened.pull_logins.filter(({ host }) => !all('kept_login').includes(host))
  const added = all('login_host').map((host, at) => [
    host,
    { username: all('login_user')[at], password: all('login_password')[at] },
  ])
  return {
    ...(text('ca') !== opened.ca.trim() && { ca: text('ca') }),
    ...(text('proxy') !== opened.proxy && { proxy: text('proxy') }),
    no_proxy: text('no_proxy'),
    logins: Object.fromEntries([...removed.map(({ host }) => [host, null]), ...added]),
  }
}

export function NetworkFields({
  settings,
  errors,
}: {
  settings: BuildSettings
  errors?: Record<string, string[]>
}): ReactElement {
  const id = useId()
  const [kept, setKept] = useState(settings.pull_logins)
  const [added, setAdded] = useState<number[]>([])
  return (
    <>
      <h3>Company network</h3>
      <div className={errors?.ca ? 'field err' : 'field'}>
        <label htmlFor={id}>Certificate authorities</label>
        <textarea
          id={id}
          name="ca"
          className="in area mono"
          rows={3}
          spellCheck={false}
          defaultValue={settings.ca}
          aria-invalid={Boolean(errors?.ca)}
          aria-describedby={`${id}-help`}
        />
        <span className="help" id={`${id}-help`}>
          {errors?.ca?.join(' ') ??
            'In PEM. Builds, polling and backup jobs trust them in addition to the public ones.'}
        </span>
      </div>
      <div className="fields">
        <Field
          label="Proxy"
          name="proxy"
          placeholder="http://proxy.example.org:3128"
          help={`For builds and backup jobs.${settings.has_proxy_login ? ' Editing it removes its stored login.' : ''}`}
          defaultValue={settings.proxy}
          errors={errors?.proxy}
          autoComplete="off"
        />
        <Field
          label="Hosts that bypass the proxy"
          name="no_proxy"
          help="Such as .example.org,10.0.0.0/8."
          defaultValue={settings.no_proxy}
          errors={errors?.no_proxy}
          autoComplete="off"
        />
      </div>
      <h3>Logins for pulling images</h3>
      <p className="small dim">
        For the mirror, base images and the images of apps. Use accounts that can only read: a Dockerfile can see them.
      </p>
      {kept.map(({ host, username }) => (
        <div className="row" key={host}>
          <input type="hidden" name="kept_login" value={host} />
          <span className="break">
            {username} at <b>{host}</b>
          </span>
          <Button
            aria-label={`Remove the login for ${host}`}
            onClick={() => setKept(kept.filter((one) => one.host !== host))}
          >
            Remove
          </Button>
        </div>
      ))}
      {added.map((key) => (
        <div className="stack" key={key}>
          <Field label="Host" name="login_host" placeholder="mirror.example.org" required autoComplete="off" />
          <div className="fields">
            <Field label="Registry user" name="login_user" required autoComplete="off" />
            <Field
              label="Registry password"
              name="login_password"
              type="password"
              required
              autoComplete="new-password"
            />
          </div>
          <div className="row">
            <Button onClick={() => setAdded(added.filter((one) => one !== key))}>Remove this login</Button>
          </div>
        </div>
      ))}
      <div className="row">
        <Button onClick={() => setAdded([...added, Math.max(0, ...added) + 1])}>Add a login</Button>
      </div>
    </>
  )
}
