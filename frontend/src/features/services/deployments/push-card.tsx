/** Whether a push to the repository deploys the service. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { CodeBlock } from '../../../components/code-block'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView, Skeleton } from '../../../components/states'
import { TimeAgo } from '../../../components/time'
import { WebhookSecret } from '../../../components/webhook-secret'
import { useMayChange } from '../../../lib/session'
import { deployOnPushQuery, revealWebhookSecret, useSetDeployOnPush } from '../api/deployments'

export function PushCard({ service }: { service: string }): ReactElement {
  const query = useQuery(deployOnPushQuery(service))
  const save = useSetDeployOnPush(service)
  const mayChange = useMayChange()
  const shown = { ...query.data, ...(save.isPending && save.variables) }
  const option = (key: 'poll' | 'webhook', label: string) => (
    <label className="row nowrap-row">
      <input
        type="checkbox"
        checked={shown[key]}
        disabled={!mayChange}
        onChange={(event) => save.mutate({ [key]: event.target.checked })}
      />
      <span>{label}</span>
    </label>
  )
  return (
    <section className="card" aria-labelledby="on-push">
      <header>
        <h2 id="on-push">Deploy on push</h2>
      </header>
      <div className="pad stack">
        <QueryView query={query} what="the settings" skeleton={<Skeleton height="4rem" />}>
          {(push) => (
            <>
              {option('poll', 'Check the repository every minute')}
              {push.poll && push.polled_at && (
                <p className="small dim">
                  Last checked <TimeAgo at={push.polled_at} />.
                </p>
              )}
              {push.problem && (
                <p className="danger-text break" role="status">
                  {push.problem}
                </p>
              )}
              {option('webhook', 'Accept a webhook from GitHub, GitLab or Gitea')}
              {push.webhook && (
                <>
                  <p className="small dim">In the repository, add a webhook for pushes with this URL and the secret.</p>
                  <CodeBlock text={push.webhook_url} label="the webhook URL" />
                  {mayChange && <WebhookSecret reveal={(renew) => revealWebhookSecret(service, renew)} />}
                </>
              )}
            </>
          )}
        </QueryView>
        {save.error ? <ProblemPanel problem={save.error} alert /> : null}
      </div>
    </section>
  )
}
