/** An invitation's link: creates the account, or accepts for the one that is signed in. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { Link, useNavigate } from '@tanstack/react-router'
import { type FormEvent, type ReactElement, useEffect, useState } from 'react'
import { api, asProblem, type Output } from '../../api/client'
import { Button, ButtonLink } from '../../components/button'
import { Field } from '../../components/field'
import { FormProblem, fieldErrors } from '../../components/form-problem'
import { QueryView } from '../../components/states'
import { sessionQuery } from '../../lib/session'
import { LinkCard, NewPasswordField } from './components/link-card'
import { useFragment } from './use-fragment'

/** The tab keeps the secret during a sign-in: in `?next=` it would reach the server's logs. */
const STORED = 'anywhere.invitation'
const signInAndReturn = { to: '/sign-in', search: { next: '/invitation' } } as const

function Offer({
  secret,
  invitation,
  signedIn,
}: {
  secret: string
  invitation: Output<'post', '/auth/invitation/inspect/'>
  signedIn?: string
}): ReactElement {
  const { organization, email, has_account: hasAccount } = invitation
  const navigate = useNavigate()
  const queryClient = useQueryClient()
  const accept = useMutation({
    mutationFn: (account: { name?: string; password?: string }) =>
      api.post('/auth/invitation/accept/', { body: { secret, ...account } }),
    onSuccess: async () => {
      sessionStorage.removeItem(STORED)
      if (!hasAccount) return
      await queryClient.invalidateQueries({ queryKey: sessionQuery.queryKey })
      await navigate({ to: '/o/$org', params: { org: organization.slug }, replace: true })
    },
  })
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    accept.mutate(Object.fromEntries(new FormData(event.currentTarget)))
  }
  if (accept.isSuccess && !hasAccount)
    return (
      <LinkCard title="Your account is ready">
        <p className="break">
          Sign in as {email} to open {organization.name}.
        </p>
        <ButtonLink variant="main" wide to="/sign-in" search={{ next: `/o/${organization.slug}` }}>
          Sign in
        </ButtonLink>
      </LinkCard>
    )
  return (
    <LinkCard title={`Join ${organization.name}`}>
      <p className="dim break">
        {invitation.invited_by} invites {email} as {invitation.role}.
      </p>
      {hasAccount && signedIn !== email ? (
        <>
          <p className="break">This address has an account.{signedIn && ` You are signed in as ${signedIn}.`}</p>
          <ButtonLink variant="main" wide {...signInAndReturn}>
            Sign in to accept
          </ButtonLink>
        </>
      ) : (
        <form className="stack" onSubmit={submit}>
          {!hasAccount && (
            <>
              <Field label="Email" value={email} autoComplete="username" readOnly />
              <Field label="Your name" name="name" autoComplete="name" maxLength={120} />
              <NewPasswordField errors={fieldErrors(accept.error).password} />
            </>
          )}
          <FormProblem error={accept.error} fields={['password']} />
          <Button type="submit" variant="main" wide busy={accept.isPending}>
            {hasAccount ? 'Accept' : 'Create account'}
          </Button>
          {!hasAccount && (
            <p className="small dim">
              If your company has single sign-on, <Link {...signInAndReturn}>use that first</Link>.
            </p>
          )}
        </form>
      )}
    </LinkCard>
  )
}

export function InvitationPage(): ReactElement {
  const [stored] = useState(() => sessionStorage.getItem(STORED) ?? '')
  const secret = useFragment('/invitation') || stored
  useEffect(() => {
    if (secret !== stored) sessionStorage.setItem(STORED, secret)
  }, [secret, stored])
  const session = useQuery(sessionQuery)
  const invitation = useQuery({
    queryKey: ['invitation', secret],
    queryFn: () => api.post('/auth/invitation/inspect/', { body: { secret } }),
    enabled: secret !== '' && !session.isPending,
    staleTime: Infinity,
    gcTime: 0,
  })
  if (invitation.data)
    return <Offer key={secret} secret={secret} invitation={invitation.data} signedIn={session.data?.user?.email} />
  if (!secret || (invitation.error && [400, 404].includes(asProblem(invitation.error).status)))
    return (
      <LinkCard title="This link does not work">
        <p>It is incomplete, used or expired. If you have not joined yet, ask an owner for a new one.</p>
        <ButtonLink wide to="/">
          Open Anywhere
        </ButtonLink>
      </LinkCard>
    )
  return (
    <LinkCard title="Invitation">
      <QueryView query={invitation} what="the invitation">
        {() => null}
      </QueryView>
    </LinkCard>
  )
}
