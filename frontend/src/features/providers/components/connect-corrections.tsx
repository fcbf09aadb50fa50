/** The Connect page as derived from the rendered chart: a service's endpoint and login. */
import { type ReactElement, useId, useState } from 'react'
import type { Corrected, Corrections } from '../../../api/types'
import { Button } from '../../../components/button'
import { Field } from '../../../components/field'
import { originTexts } from '../rules/texts'

type Address = NonNullable<Corrections['address']>
type Login = NonNullable<Corrections['login']>
type Shown = Corrected['connect']

const protocols: NonNullable<Address['protocol']>[] = [
  'http',
  'https',
  'tcp',
  'postgresql',
  'mysql',
  'mongodb',
  'redis',
  'rabbitmq',
  'kafka',
  'cassandra',
  'nats',
  'memcached',
  'zookeeper',
  'etcd',
]
const entries = [
  ['username', 'User'],
  ['password', 'Password'],
  ['database', 'Database'],
] as const

function Choice({ id, options }: { id: string; options: (string | number)[] }): ReactElement {
  return (
    <datalist id={id}>
      {[...new Set(options)].map((each) => (
        <option key={each} value={each} />
      ))}
    </datalist>
  )
}

function AddressFields({
  address,
  connect,
  error,
  onChange,
}: {
  address: Address
  connect: Shown
  error?: string
  onChange: (address: Address) => void
}): ReactElement {
  const id = useId()
  const ports = connect.services.find(({ name }) => name === address.service)?.ports ?? []
  return (
    <div className="fields">
      <Field
        label="Service"
        autoFocus
        list={`${id}-services`}
        value={address.service}
        errors={error ? [error] : undefined}
        onChange={(event) => {
          const service = event.target.value
          const first = connect.services.find(({ name }) => name === service)?.ports[0]
          const protocol = protocols.find((each) => each === first?.protocol) ?? 'tcp'
          onChange(first ? { service, port: first.port, protocol } : { ...address, service })
        }}
      />
      <Field
        label="Port"
        inputMode="numeric"
        list={`${id}-ports`}
        value={address.port || ''}
        onChange={(event) => onChange({ ...address, port: Number(event.target.value.replace(/\D/g, '')) })}
      />
      <div className="field">
        <label htmlFor={`${id}-protocol`}>Protocol</label>
        <select
          className="in"
          id={`${id}-protocol`}
          value={address.protocol ?? 'tcp'}
          onChange={(event) => onChange({ ...address, protocol: event.target.value as Address['protocol'] })}
        >
          {protocols.map((each) => (
            <option key={each}>{each}</option>
          ))}
        </select>
      </div>
      <Choice id={`${id}-services`} options={connect.services.map(({ name }) => name)} />
      <Choice id={`${id}-ports`} options={ports.map(({ port }) => port)} />
    </div>
  )
}

function LoginFields({
  login,
  connect,
  error,
  onChange,
}: {
  login: Login
  connect: Shown
  error?: string
  onChange: (login: Login) => void
}): ReactElement {
  const id = useId()
  const secret = login.password?.secret ?? ''
  const keys = connect.secrets.find(({ name }) => name === secret)?.keys ?? []
  const user = login.username
  const place = login.password ?? { secret: '', key: '' }
  return (
    <div className="fields">
      <Field
        label="User name"
        autoFocus
        value={user?.value ?? ''}
        placeholder={user?.secret ? `key ${user.key} of ${user.secret}` : undefined}
        help="The literal name, such as admin. Leave it empty if there is none."
        onChange={(event) => {
          const { username: _, ...others } = login
          onChange(event.target.value ? { ...others, username: { value: event.target.value } } : others)
        }}
      />
      <Field
        label="Password Secret"
        list={`${id}-secrets`}
        value={place.secret}
        errors={error ? [error] : undefined}
        onChange={(event) => {
          const known = connect.secrets.find(({ name }) => name === event.target.value)?.keys
          const key = known && !known.includes(place.key) ? (known[0] ?? '') : place.key
          onChange({ ...login, password: { secret: event.target.value, key } })
        }}
      />
      <Field
        label="Password key"
        list={`${id}-keys`}
        value={place.key}
        onChange={(event) => onChange({ ...login, password: { ...place, key: event.target.value } })}
      />
      <Choice id={`${id}-secrets`} options={connect.secrets.map(({ name }) => name)} />
      <Choice id={`${id}-keys`} options={keys} />
    </div>
  )
}

/** Converts the displayed login to its request form. */
function loginOf(shown: Shown['login']): Login {
  const found = (name: string) => shown?.entries.find((entry) => entry.name === name)
  const place = (name: string) => {
    const entry = found(name)
    if (!entry || entry.entry) return {} // users specify a key, not a line in a file
    return { [name]: entry.secret ? { secret: entry.secret, key: entry.key } : { value: entry.value } }
  }
  return { ...place('username'), ...place('password'), ...place('database') }
}

export function ConnectCorrections({
  corrections,
  seen,
  onChange,
}: {
  corrections: Corrections
  seen: Corrected
  onChange: (corrections: Corrections) => void
}): ReactElement {
  const [editing, setEditing] = useState<'address' | 'login' | null>(null)
  const { connect } = seen
  const errorOf = (part: string) => seen.unfit.find(({ place }) => place === part)?.detail
  const { address, login } = connect
  const titles: Record<string, string> = Object.fromEntries(entries)
  const change = (part: 'address' | 'login') => (
    <span className="end row">
      {corrections[part] && (
        <Button
          small
          variant="quiet"
          aria-label={`Use the chart's ${part}`}
          onClick={() => {
            setEditing(null)
            onChange({ ...corrections, [part]: undefined })
          }}
        >
          Use the chart's
        </Button>
      )}
      <Button
        small
        aria-expanded={editing === part}
        aria-label={`${editing === part ? 'Done changing' : 'Change'} the ${part}`}
        onClick={() => {
          setEditing(editing === part ? null : part)
        }}
      >
        {editing === part ? 'Done' : 'Change'}
      </Button>
    </span>
  )
  return (
    <section className="card" aria-labelledby="connect">
      <header>
        <h2 id="connect">Connect page</h2>
        <span className="faint small">
          <code>{'{release}'}</code> is the name of the service
        </span>
      </header>
      <div className="pad stack">
        <div className="row">
          <h3>Address</h3>
          {address && <span className="tag">{originTexts[address.by]}</span>}
          {change('address')}
        </div>
        {address ? (
          <p className="break">
            <code>
              {address.service}:{address.port}
            </code>{' '}
            <span className="dim">{address.protocol}</span>
          </p>
        ) : (
          <p className="dim">No Service was found. No address is shown until you choose one.</p>
        )}
        {editing === 'address' && (
          <AddressFields
            address={corrections.address ?? { service: '', port: 0, ...(address ? pick(address) : {}) }}
            connect={connect}
            error={errorOf('address')}
            onChange={(next) => onChange({ ...corrections, address: next })}
          />
        )}
        {editing !== 'address' && errorOf('address') && (
          <p className="danger-text" role="alert">
            {errorOf('address')}
          </p>
        )}
        <div className="row">
          <h3>Login</h3>
          {login && <span className="tag">{originTexts[login.by]}</span>}
          {change('login')}
        </div>
        {login && login.entries.length > 0 ? (
          <dl className="kv">
            {login.entries.map((entry) => [
              <dt key={`${entry.name}-t`}>{titles[entry.name] ?? entry.name}</dt>,
              <dd key={entry.name} className="break">
                {entry.key ? (
                  <>
                    {entry.entry && (
                      <>
                        <code>{entry.entry}</code> in{' '}
                      </>
                    )}
                    key <code>{entry.key}</code> of the {entry.secret ? 'Secret' : 'ConfigMap'}{' '}
                    <code>{entry.secret || entry.config_map}</code>
                  </>
                ) : (
                  <code>{entry.value}</code>
                )}
              </dd>,
            ])}
          </dl>
        ) : (
          <p className="dim">{corrections.login ? 'There is no login.' : 'No login was found.'}</p>
        )}
        {editing === 'login' && (
          <>
            <LoginFields
              login={corrections.login ?? loginOf(login)}
              connect={connect}
              error={errorOf('login')}
              onChange={(next) => onChange({ ...corrections, login: next })}
            />
            <Button small variant="quiet" onClick={() => onChange({ ...corrections, login: {} })}>
              There is no login
            </Button>
          </>
        )}
        {editing !== 'login' && errorOf('login') && (
          <p className="danger-text" role="alert">
            {errorOf('login')}
          </p>
        )}
      </div>
    </section>
  )
}

/** The address in its request form, without the field that records its origin. */
function pick({ service, port, protocol }: NonNullable<Shown['address']>): Address {
  return { service, port, protocol: protocols.find((each) => each === protocol) }
}
