/** The dialogs that create a user, show its credentials, rotate its password and delete it. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useId, useState } from 'react'
import type { ServiceUser, ServiceUsers } from '../../../api/types'
import { ConfirmDialog, Dialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { FormProblem, fieldErrors } from '../../../components/form-problem'
import { QueryView } from '../../../components/states'
import { useFollow } from '../../../lib/follow'
import { formatList } from '../../../lib/format'
import { connectionQuery } from '../api/get-connection'
import { type Level, useCreateUser, useDeleteUser, useRotate } from '../api/users'
import { Credentials } from '../components/credentials'
import { useService } from '../use-service'

export const accessTexts: Record<string, string> = {
  read: 'Read',
  write: 'Read and write',
  owner: 'Owner',
  granted: 'Only privileges granted in SQL',
  custom: 'As in the values',
}

type Closing = { onClose: () => void }

export function CreateUserDialog({ users, onClose }: Closing & { users: ServiceUsers }): ReactElement {
  const { service, org } = useService()
  const id = useId()
  const [name, setName] = useState('')
  const [access, setAccess] = useState<Level>('write')
  const [database, setDatabase] = useState('')
  const [texts, setTexts] = useState<Record<string, string>>({})
  const options = Object.fromEntries(Object.entries(texts).filter(([, text]) => text.trim()))
  const create = useCreateUser(service.id)
  const follow = useFollow(org)
  return (
    <ConfirmDialog
      title={`Create a user of ${service.name}`}
      opened
      verb="Create"
      disabled={!name}
      busy={create.isPending}
      onClose={onClose}
      onConfirm={() => follow(create.mutateAsync({ name, access, database, options }))}
    >
      <div className="stack">
        <Field
          label="Name"
          autoComplete="off"
          help="It gets a password of its own. No server restarts."
          errors={fieldErrors(create.error).name}
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
        <div className="field">
          <label htmlFor={`${id}-access`}>Access</label>
          <select
            id={`${id}-access`}
            className="in"
            value={access}
            onChange={({ target }) => setAccess(target.value as Level)}
          >
            {users.levels.map((level) => (
              <option key={level} value={level}>
                {accessTexts[level]}
              </option>
            ))}
          </select>
        </div>
        {users.databases.length > 1 && (
          <div className="field">
            <label htmlFor={`${id}-database`}>Database</label>
            <select id={`${id}-database`} className="in" onChange={({ target }) => setDatabase(target.value)}>
              {users.databases.map((one) => (
                <option key={one}>{one}</option>
              ))}
            </select>
          </div>
        )}
        {users.options.map((option) => (
          <Field
            key={option.name}
            label={option.title}
            autoComplete="off"
            help={option.description}
            errors={fieldErrors(create.error)[`options.${option.name}`]}
            value={texts[option.name] ?? ''}
            onChange={({ target }) => setTexts({ ...texts, [option.name]: target.value })}
          />
        ))}
        <FormProblem error={create.error} fields={['name', ...users.options.map(({ name }) => `options.${name}`)]} />
      </div>
    </ConfirmDialog>
  )
}

export function UserCredentialsDialog({ user, onClose }: Closing & { user: ServiceUser }): ReactElement {
  const { service } = useService()
  const query = useQuery(connectionQuery(service.id))
  return (
    <Dialog title={`Connect as ${user.name}`} opened onClose={onClose}>
      <QueryView query={query} what="how to connect">
        {({ credential_keys, public: { username: _, 'sasl-mechanism': _mechanism, ...shared } }) => (
          <Credentials
            service={service.id}
            user={user.name}
            keys={credential_keys}
            open={user.database ? { ...shared, database: user.database } : shared}
          />
        )}
      </QueryView>
    </Dialog>
  )
}

/** Without a user, everything is rotated, as after a leak. */
export function RotateDialog({
  user,
  users,
  onClose,
}: Closing & { user?: ServiceUser; users: ServiceUsers }): ReactElement {
  const { service, org } = useService()
  const [overlap, setOverlap] = useState('0')
  const rotate = useRotate(service.id)
  const follow = useFollow(org)
  const apps = [...new Set((user ? [user] : users.results).flatMap(({ used_by }) => used_by.map(({ name }) => name)))]
  const body = { name: user?.name ?? '', everything: !user, overlap_minutes: Number(overlap) }
  return (
    <ConfirmDialog
      title={user ? `Rotate the password of ${user.name}` : `Rotate all passwords of ${service.name}`}
      opened
      verb="Rotate"
      danger={!user}
      busy={rotate.isPending}
      onClose={onClose}
      onConfirm={() => follow(rotate.mutateAsync(body))}
    >
      <div className="stack">
        <p>
          A new password is added, {apps.length > 0 && `${formatList(apps)} will restart with it, `}and then the old one
          is revoked. Every other client needs the new credentials, whose user name may differ too.
        </p>
        {(user ? [user] : users.results).some(({ restarts_servers }) => restarts_servers) && (
          <p>The servers restart in turn, twice. With a single server, clients have to wait meanwhile.</p>
        )}
        {!user && <p>{users.after_leak}</p>}
        <Field
          label="Grace period in minutes"
          type="number"
          min={0}
          max={1440}
          help="Both passwords work for this long, so that you can update other clients."
          errors={fieldErrors(rotate.error).overlap_minutes}
          value={overlap}
          onChange={({ target }) => setOverlap(target.value)}
        />
        <FormProblem error={rotate.error} fields={['overlap_minutes']} />
      </div>
    </ConfirmDialog>
  )
}

export function DeleteUserDialog({ user, onClose }: Closing & { user: ServiceUser }): ReactElement {
  const { service, org } = useService()
  const remove = useDeleteUser(service.id)
  const follow = useFollow(org)
  return (
    <ConfirmDialog
      title={`Delete the user ${user.name}`}
      opened
      danger
      verb="Delete"
      busy={remove.isPending}
      problem={remove.error}
      onClose={onClose}
      onConfirm={() => follow(remove.mutateAsync(user.name))}
    >
      Its sessions end, and its password is lost. What it has created stays.
    </ConfirmDialog>
  )
}
