/** Asks for a sign-up link or, opened by one, creates the account and its organization. */
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link, useSearch } from '@tanstack/react-router'
import type { FormEvent, ReactElement } from 'react'
import { api, asProblem, errorMessage, type Output } from '../../api/client'
import { Button, ButtonLink } from '../../components/button'
import { Field } from '../../components/field'
import { FormProblem, fieldErrors } from '../../components/form-problem'
import { QueryView } from '../../components/states'
import { ownPath, visitorOptionsQuery } from '../../lib/visitors'
import { LinkCard, NewPasswordField } from './components/link-card'
import { useFragment } from './use-fragment'

const submitting = (send: (form: FormData) => void) => (event: FormEvent<HTMLFormElement>) => {
  event.preventDefault()
  send(new FormData(event.currentTarget))
}

function AskForLink(): ReactElement {
  const { next } = useSearch({ from: '/sign-up' })
  const options = useQuery(visitorOptionsQuery)
  const ask = useMutation({ mutationFn: (email: string) => api.post('/auth/sign-up/', { body: { email, next } }) })
  if (ask.isSuccess)
    return (
      <LinkCard title="Check your mail">
        <p role="status" className="break">
          A mail is on its way to {ask.variables}. Open its link within 24 hours to continue.
        </p>
        <Button wide onClick={ask.reset}>
          Send another link
        </Button>
      </LinkCard>
    )
  return (
    <LinkCard title="Sign up">
      <QueryView query={options} what="the ways to sign up">
        {({ is_open }) =>
          is_open ? (
            <form className="stack" onSubmit={submitting((form) => ask.mutate(String(form.get('email'))))}>
              <Field
                label="Email"
                name="email"
                type="email"
                autoComplete="username"
                required
                help="You get a link that confirms the address."
                errors={fieldErrors(ask.error).email}
              />
              <FormProblem error={ask.error} fields={['email']} />
              <Button type="submit" variant="main" wide busy={ask.isPending}>
                Send a link
              </Button>
            </form>
          ) : (
            <p>This portal is not open for sign-up. Ask an administrator for an invitation.</p>
          )
        }
      </QueryView>
      <Link to="/sign-in" search={{ next }} className="btn quiet wide">
        Sign in with an existing account
      </Link>
    </LinkCard>
  )
}

function AccountForm({
  secret,
  link,
}: {
  secret: string
  link: Output<'post', '/auth/sign-up/inspect/'>
}): ReactElement {
  const create = useMutation({
    mutationFn: async (form: FormData) => {
      const password = String(form.get('password'))
      const names = { name: String(form.get('name')), organization: String(form.get('organization')) }
      await api.post('/auth/sign-up/complete/', { body: { secret, password, ...names } })
      // The account exists now. If signing in fails, the next page asks for it.
      await api
        .get('/auth/session/', {})
        .then(() => api.post('/auth/session/', { body: { email: link.email, password } }))
        .catch(() => null)
    },
    onSuccess: () => window.location.replace(ownPath(link.next) ?? '/'),
  })
  const errors = fieldErrors(create.error)
  return (
    <form className="stack" onSubmit={submitting(create.mutate)}>
      <Field label="Email" autoComplete="username" readOnly value={link.email} />
      <Field label="Your name" name="name" autoComplete="name" maxLength={120} errors={errors.name} />
      <Field
        label="Organization"
        name="organization"
        autoComplete="organization"
        required
        maxLength={80}
        help="Your company or team. It holds your clusters and services."
        errors={errors.organization}
      />
      <NewPasswordField errors={errors.password} />
      <FormProblem error={create.error} fields={['name', 'organization', 'password']} />
      <Button type="submit" variant="main" wide busy={create.isPending || create.isSuccess}>
        Create account
      </Button>
    </form>
  )
}

function OpenLink({ secret }: { secret: string }): ReactElement {
  const query = useQuery({
    queryKey: ['sign-up-link', secret],
    queryFn: () => api.post('/auth/sign-up/inspect/', { body: { secret } }),
    staleTime: Number.POSITIVE_INFINITY,
  })
  if (query.error && ['link.not_valid', 'sign_up.closed'].includes(asProblem(query.error).code))
    return (
      <LinkCard title="This link does not work">
        <p>{errorMessage(query.error)}</p>
        <ButtonLink variant="main" wide to="/sign-in">
          Sign in
        </ButtonLink>
        <ButtonLink wide to="/sign-up">
          Get a new link
        </ButtonLink>
      </LinkCard>
    )
  return (
    <LinkCard title="Create your account">
      <QueryView query={query} what="the link">
        {(link) => <AccountForm secret={secret} link={link} />}
      </QueryView>
    </LinkCard>
  )
}

export function SignUpPage(): ReactElement {
  const secret = useFragment('/sign-up')
  return secret ? <OpenLink key={secret} secret={secret} /> : <AskForLink />
}
