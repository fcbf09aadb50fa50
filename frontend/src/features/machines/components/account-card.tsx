/** One service account with its tokens and CI jobs. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { api } from '../../../api/client'
import type { ScopedToken, ServiceAccount } from '../../../api/types'
import { Button } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { ConfirmDialog } from '../../../components/dialog'
import { TableHead } from '../../../components/table-head'
import { Moment, TimeAgo, useNow } from '../../../components/time'
import { clustersQuery } from '../../../lib/subjects'
import { useAccountChange } from '../api/service-accounts'
import { NewScopedToken, TrustJob } from './dialogs'

function RemoveButton({
  verb,
  name,
  request,
  children,
}: {
  verb: string
  name: string
  request: () => Promise<unknown>
  children: string
}): ReactElement {
  const [opened, setOpened] = useState(false)
  const remove = useAccountChange(request)
  const close = () => {
    remove.reset()
    setOpened(false)
  }
  return (
    <>
      <Button small variant="danger" aria-label={`${verb} ${name}`} onClick={() => setOpened(true)}>
        {verb}
      </Button>
      {opened && (
        <ConfirmDialog
          title={`${verb} ${name}`}
          opened
          danger
          verb={verb}
          busy={remove.isPending}
          problem={remove.error}
          onClose={close}
          onConfirm={() => remove.mutate(undefined, { onSuccess: close })}
        >
          <p>{children}</p>
        </ConfirmDialog>
      )}
    </>
  )
}

function Limit({ org, cluster, namespace }: { org: string } & Pick<ScopedToken, 'cluster' | 'namespace'>): string {
  const clusters = useQuery(clustersQuery(org)).data?.results
  const name = clusters ? (clusters.find(({ id }) => id === cluster)?.name ?? 'a removed cluster') : 'one cluster'
  return `${namespace && `in ${namespace} `}on ${cluster ? name : 'all clusters'}`
}

function rowsOf({ id, tokens, jobs }: ServiceAccount) {
  return [
    ...tokens.map((token) => ({
      ...token,
      detail: `${token.prefix}…`,
      revoke: () => api.delete('/service-accounts/{id}/tokens/{token}/', { path: { id, token: token.id } }),
    })),
    ...jobs.map((job) => ({
      ...job,
      name: job.workflow.replace('.github/workflows/', ''),
      detail: [`Repository ${job.repository_id}`, job.branch || 'any branch', job.environment]
        .filter(Boolean)
        .join(' · '),
      expires_at: null,
      revoke: () => api.delete('/service-accounts/{id}/jobs/{job}/', { path: { id, job: job.id } }),
    })),
  ]
}

export function AccountCard({ account, org }: { account: ServiceAccount; org: string }): ReactElement {
  const { id, name } = account
  const [adding, setAdding] = useState<'token' | 'job' | null>(null)
  const rows = rowsOf(account)
  const now = useNow()
  return (
    <section className="card" aria-labelledby={id}>
      <header>
        <h3 id={id} className="break">
          {name}
        </h3>
        <span className="end row">
          <Button small onClick={() => setAdding('token')}>
            New token
          </Button>
          <Button small onClick={() => setAdding('job')}>
            Trust a CI job
          </Button>
          <RemoveButton
            verb="Delete"
            name={name}
            request={() => api.delete('/service-accounts/{id}/', { path: { id } })}
          >
            Its tokens and CI jobs stop working, and its running operations stop. Its services stay.
          </RemoveButton>
        </span>
      </header>
      {rows.length === 0 ? (
        <p className="pad dim">
          It can do nothing yet. A job on GitHub or GitLab needs no stored token: trust it instead.
        </p>
      ) : (
        <table className="flat">
          <TableHead columns={['Token or CI job', 'Access', 'Last used', 'Expires']} />
          <tbody>
            {rows.map((row) => (
              <tr key={row.id}>
                <td>
                  <div className="break">
                    <b>{row.name}</b>
                    <div className="small dim">{row.detail}</div>
                  </div>
                </td>
                <td data-l="Access" className="break">
                  {row.scopes.join(', ')} <Limit org={org} cluster={row.cluster} namespace={row.namespace} />
                </td>
                <td data-l="Last used">{row.last_used_at ? <TimeAgo at={row.last_used_at} /> : 'never'}</td>
                <td data-l="Expires">
                  {row.expires_at ? <Moment at={row.expires_at} /> : '15 min per run'}
                  {row.expires_at && Date.parse(row.expires_at) < now && ' (expired)'}
                </td>
                <td className="right">
                  <RemoveButton verb="Revoke" name={row.name} request={row.revoke}>
                    Programs that use it lose access at once, and their open connections end.
                  </RemoveButton>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {account.jobs.length > 0 && (
        <div className="pad stack">
          <p className="small dim">A trusted CI job signs in with:</p>
          <CodeBlock
            text={`anywhere login --server ${window.location.origin} --service-account ${org}/${name}`}
            label={`sign-in command of ${name}`}
          />
        </div>
      )}
      {adding === 'token' && <NewScopedToken account={account} onClose={() => setAdding(null)} />}
      {adding === 'job' && <TrustJob account={account} onClose={() => setAdding(null)} />}
    </section>
  )
}
