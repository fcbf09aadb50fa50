/** The users of a service, and the services that are bound by each. */
import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { ServiceUser, ServiceUsers } from '../../../api/types'
import { Button } from '../../../components/button'
import { TableHead } from '../../../components/table-head'
import { TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { useMayChange } from '../../../lib/session'
import { useService } from '../use-service'
import { accessTexts, CreateUserDialog, DeleteUserDialog, RotateDialog, UserCredentialsDialog } from './user-dialogs'

const origins: Record<string, string> = { main: 'main user', binding: 'deleted with its binding' }

function Row({ user, users }: { user: ServiceUser; users: ServiceUsers }): ReactElement {
  const { org } = useService()
  const mayChange = useMayChange()
  const [dialog, setDialog] = useState<'Connect' | 'Rotate' | 'Delete'>()
  const close = () => setDialog(undefined)
  const offered = {
    Connect: mayChange,
    Rotate: mayChange && !users.refusal,
    Delete: mayChange && !users.refusal && user.origin === 'listed',
  }
  return (
    <tr>
      <td className="break">
        <div>
          <b>{user.name}</b>
          <small className="block-line dim">{origins[user.origin]}</small>
        </div>
      </td>
      <td data-l="Access">
        <div className="break">
          {accessTexts[user.access]}
          {user.database && ` in ${user.database}`}
          {users.options
            .filter(({ name }) => name in user.options)
            .map(({ name, title }) => (
              <small key={name} className="block-line dim">
                {title}: {user.options[name] || 'none'}
              </small>
            ))}
        </div>
      </td>
      <td data-l="Used by">
        <div className="row">
          {user.used_by.map(({ id, name }) => (
            <Link key={id} to="/o/$org/services/$id" params={{ org, id }}>
              {name}
            </Link>
          ))}
          {user.used_by.length === 0 && <span className="dim">No service</span>}
        </div>
      </td>
      <td data-l="Rotated">
        {user.is_rotating ? (
          <Verdict verdict="degraded">Two passwords work</Verdict>
        ) : user.rotated_at ? (
          <TimeAgo at={user.rotated_at} />
        ) : (
          <span className="dim">Never</span>
        )}
      </td>
      <td className="right">
        {(['Connect', 'Rotate', 'Delete'] as const)
          .filter((verb) => offered[verb])
          .map((verb) => (
            <Button key={verb} small variant="quiet" onClick={() => setDialog(verb)}>
              {verb}
              <span className="vh"> {user.name}</span>
            </Button>
          ))}
        {dialog === 'Connect' && <UserCredentialsDialog user={user} onClose={close} />}
        {dialog === 'Rotate' && <RotateDialog user={user} users={users} onClose={close} />}
        {dialog === 'Delete' && <DeleteUserDialog user={user} onClose={close} />}
      </td>
    </tr>
  )
}

export function UsersCard({ users }: { users: ServiceUsers }): ReactElement {
  const mayChange = useMayChange() && !users.refusal
  const [dialog, setDialog] = useState<'create' | 'leak'>()
  const close = () => setDialog(undefined)
  return (
    <section className="card" aria-labelledby="users">
      <header>
        <h2 id="users">Users</h2>
        {mayChange && (
          <Button small className="end" onClick={() => setDialog('create')}>
            Create a user
          </Button>
        )}
      </header>
      <table className="flat">
        <TableHead columns={['User', 'Access', 'Used by', 'Rotated']} />
        <tbody>
          {users.results.map((user) => (
            <Row key={user.name} user={user} users={users} />
          ))}
        </tbody>
      </table>
      {users.refusal && <p className="pad dim">They cannot be changed now. {users.refusal}</p>}
      {mayChange && (
        <div className="pad row">
          <p className="grow dim">Has a password leaked?</p>
          <Button small onClick={() => setDialog('leak')}>
            Rotate everything
          </Button>
        </div>
      )}
      {dialog === 'create' && <CreateUserDialog users={users} onClose={close} />}
      {dialog === 'leak' && <RotateDialog users={users} onClose={close} />}
    </section>
  )
}
