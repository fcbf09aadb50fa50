/** Approves or denies a run of `anywhere login`. Its code is in the URL's fragment, or typed. */
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link, useLocation, useNavigate } from '@tanstack/react-router'
import type { FormEvent, ReactElement } from 'react'
import { api, asProblem } from '../../api/client'
import { Button } from '../../components/button'
import { Field } from '../../components/field'
import { PageHead } from '../../components/page'
import { TimeAgo } from '../../components/time'
import { useMe } from '../../lib/session'

const messageOf = (error: Error) => asProblem(error).detail || asProblem(error).title

function Review({ code }: { code: string }): ReactElement {
  const { email } = useMe()
  const navigate = useNavigate()
  const review = (approve?: boolean) => api.post('/auth/device/review/', { body: { code, approve } })
  const query = useQuery({
    queryKey: ['device', code],
    queryFn: () => review(),
    enabled: code !== '',
    staleTime: Infinity,
    gcTime: 0,
  })
  const decide = useMutation({ mutationFn: review })
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const typed = String(new FormData(event.currentTarget).get('code')).replaceAll(' ', '')
    void (typed === code ? query.refetch() : navigate({ to: '/device', hash: typed, replace: true }))
  }
  if (decide.isSuccess)
    return (
      <p className="pad" role="status">
        {decide.variables ? (
          <>
            Approved. Return to your terminal. You can revoke its token under <Link to="/account/tokens">Tokens</Link>.
          </>
        ) : (
          'Denied. The program got no access.'
        )}
      </p>
    )
  if (!query.data)
    return (
      <form className="pad stack" onSubmit={submit}>
        <Field
          label="Code"
          name="code"
          required
          maxLength={40}
          autoComplete="off"
          defaultValue={code}
          help="The eight letters that anywhere login shows."
          errors={query.error ? [messageOf(query.error)] : []}
        />
        <div>
          <Button type="submit" variant="main" busy={query.isFetching}>
            Continue
          </Button>
        </div>
      </form>
    )
  return (
    <div className="pad stack">
      <dl className="kv">
        <dt>Code</dt>
        <dd>
          <b className="mono">{query.data.code}</b>
        </dd>
        <dt>Client name</dt>
        <dd className="break">{query.data.name}</dd>
        <dt>Requested</dt>
        <dd className="break">
          <TimeAgo at={query.data.created_at} /> from {query.data.address}
        </dd>
      </dl>
      <p className="break">
        It will act as <b>{email}</b>, with all your permissions, for 90 days. Approve only if your own terminal shows
        this code. If somebody sent you this link, deny.
      </p>
      {decide.error && (
        <p className="note v-failed" role="alert">
          {messageOf(decide.error)}
        </p>
      )}
      <div className="row">
        <Button variant="main" busy={decide.isPending} onClick={() => decide.mutate(true)}>
          Approve
        </Button>
        <Button disabled={decide.isPending} onClick={() => decide.mutate(false)}>
          Deny
        </Button>
      </div>
    </div>
  )
}

export function DevicePage(): ReactElement {
  const code = useLocation({ select: ({ hash }) => hash })
  return (
    <>
      <PageHead title="Authorize the command line" />
      <div className="card">
        <Review key={code} code={code} />
      </div>
    </>
  )
}
