/** Whether a database is public, for whom, and at which address; and the dialog that makes it so. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { PublicAccess } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { ConfirmDialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { FormProblem, fieldErrors } from '../../../components/form-problem'
import { useFollow } from '../../../lib/follow'
import { formatList } from '../../../lib/format'
import { useMayChange } from '../../../lib/session'
import { publicAccessQuery, useMakePrivate, useMakePublic } from '../api/public-access'
import { useService } from '../use-service'

const CLEAR_TEXT = 'It is public and accepts clients without TLS, so their data crosses the network in clear text.'
type Props = { access: PublicAccess }

function PublicDialog({ access, onClose }: Props & { onClose: () => void }): ReactElement {
  const { service, org } = useService()
  const [text, setText] = useState(access.allowed.join(', '))
  const open = useMakePublic(service.id)
  const follow = useFollow(org)
  const allowed = text.split(/[\s,;]+/).filter(Boolean)
  return (
    <ConfirmDialog
      title={`Make ${service.name} public`}
      opened
      verb={access.is_public ? 'Apply' : 'Make public'}
      disabled={allowed.length === 0}
      busy={open.isPending}
      onClose={onClose}
      onConfirm={() => follow(open.mutateAsync(allowed))}
    >
      <div className="stack">
        <p>
          It gets a load balancer, which your cloud may charge for, and TLS is required. The servers may restart once.
        </p>
        {access.is_clear_text && <p>Clients that connect from outside without TLS lose their access.</p>}
        {access.requires_tls_inside && (
          <p>
            Clients inside the cluster then need TLS too. Most use it by themselves, but node-postgres does not. Running
            queries, on the Metrics tab, shows who connects without it.
          </p>
        )}
        <Field
          label="Allowed addresses"
          placeholder="203.0.113.7, 198.51.100.0/24"
          help="IP addresses and ranges, separated by commas. 0.0.0.0/0 is everybody."
          errors={fieldErrors(open.error).allowed}
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
        <FormProblem error={open.error} fields={['allowed']} />
      </div>
    </ConfirmDialog>
  )
}

export function PublicCard({ access }: Props): ReactElement {
  const { service, org } = useService()
  const mayChange = useMayChange()
  const [dialog, setDialog] = useState<'public' | 'private'>()
  const makePrivate = useMakePrivate(service.id)
  const follow = useFollow(org)
  const verb = access.is_clear_text ? 'Require TLS' : access.is_public ? 'Change addresses' : 'Make public'
  return (
    <section className="card" aria-labelledby="public">
      <header>
        <h2 id="public">Public access</h2>
      </header>
      <div className="pad stack">
        {access.is_clear_text && <p className="note v-degraded">{CLEAR_TEXT}</p>}
        <p className="break">
          {access.is_public
            ? `It is public for ${formatList(access.allowed) || 'everybody'}.`
            : `It has no address outside ${service.cluster.name}.`}{' '}
          {access.refusal}
        </p>
        {access.uri && (
          <>
            <CodeBlock text={access.uri} label="the public address" />
            <p className="dim">The Connect tab has the password and the certificate authority, ca.crt.</p>
          </>
        )}
        {access.allowed.length > 0 && !access.is_clear_text && !access.uri && (
          <p className="dim">Its certificate lacks the public address. Apply the addresses again to add it.</p>
        )}
        {mayChange && (
          <div className="row">
            {!access.refusal && <Button onClick={() => setDialog('public')}>{verb}</Button>}
            {access.is_public && <Button onClick={() => setDialog('private')}>Make private</Button>}
          </div>
        )}
      </div>
      {dialog === 'public' && <PublicDialog access={access} onClose={() => setDialog(undefined)} />}
      <ConfirmDialog
        title={`Make ${service.name} private`}
        opened={dialog === 'private'}
        danger
        verb="Make private"
        busy={makePrivate.isPending}
        problem={makePrivate.error}
        onClose={() => setDialog(undefined)}
        onConfirm={() => follow(makePrivate.mutateAsync(undefined))}
      >
        Clients outside the cluster lose their access. Its public address is released, and you may not get the same one
        again.
      </ConfirmDialog>
    </section>
  )
}

/** For a service with an address outside its cluster. */
export function ClearTextNote(): ReactElement | null {
  const { service, org } = useService()
  const access = useQuery(publicAccessQuery(service.id)).data
  if (!access?.is_clear_text) return null
  const page = access.is_offered ? 'networking' : 'configuration'
  return (
    <section className="note v-degraded">
      <p className="grow">{CLEAR_TEXT}</p>
      <ButtonLink small to={`/o/$org/services/$id/settings/${page}`} params={{ org, id: service.id }}>
        Require TLS
      </ButtonLink>
    </section>
  )
}
