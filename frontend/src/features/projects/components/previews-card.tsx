/** The previews of an environment: their pull requests, and how the git host reports those. */
import { useQueries, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { api } from '../../../api/client'
import type { Environment, EnvironmentDetail, Project } from '../../../api/types'
import { Button } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { ConfirmDialog } from '../../../components/dialog'
import { Icon } from '../../../components/icon'
import { QueryView } from '../../../components/states'
import { WebhookSecret } from '../../../components/webhook-secret'
import { count } from '../../../lib/format'
import { useMayChangeAnywhere } from '../../../lib/limit'
import { environmentLink } from '../../../lib/projects'
import { useOrg } from '../../../lib/session'
import { type Previews, previewsQuery, settingsOf, useSavePreviews } from '../api/previews'
import { hasData } from '../rules/copy'
import { Allow } from './allow-dialog'
import { PreviewsDialog } from './previews-dialog'
import { PullRequest } from './pull-request'

function Webhook({ id, previews }: { id: string; previews: Previews }): ReactElement {
  const mayChange = useMayChangeAnywhere()
  const [isFirst] = useState(previews.results.length === 0)
  return (
    <details className="pad" open={isFirst}>
      <summary>
        <Icon name="right" className="chev" />
        The webhook for your git host
      </summary>
      <div className="stack advanced-fields">
        <p className="dim">In the settings of the repository, add a webhook with this URL and the secret.</p>
        <CodeBlock text={previews.webhook_url} label="the webhook URL" />
        {mayChange && (
          <WebhookSecret
            reveal={(renew) => api.post('/environments/{id}/previews/secret/', { path: { id }, body: { renew } })}
          />
        )}
        <dl className="kv small">
          <dt>GitHub</dt>
          <dd>Choose the content type application/json and the individual event “Pull requests”.</dd>
          <dt>GitLab</dt>
          <dd>Enter the secret as “Secret token”, and choose “Merge request events”.</dd>
          <dt>Gitea</dt>
          <dd>Choose the custom events “Pull Request” and “Pull Request Synchronized”.</dd>
        </dl>
      </div>
    </details>
  )
}

function Namespaces({ manifest }: { manifest: string }): ReactElement {
  return (
    <details className="pad">
      <summary>
        <Icon name="right" className="chev" />
        The permission to delete namespaces
      </summary>
      <div className="stack advanced-fields">
        <p className="dim">
          A removed preview leaves an empty namespace until the cluster’s administrator has applied this manifest. It
          lets the portal delete only namespaces that it has made.
        </p>
        <CodeBlock text={manifest} label="manifest" />
      </div>
    </details>
  )
}

function TurnOff({ id, previews }: { id: string; previews: Previews }): ReactElement {
  const [isAsking, setAsking] = useState(false)
  const save = useSavePreviews(id, previews)
  const close = () => setAsking(false)
  return (
    <>
      <Button small onClick={() => setAsking(true)}>
        Turn off
      </Button>
      <ConfirmDialog
        title="Turn previews off"
        verb="Turn off"
        danger
        opened={isAsking}
        busy={save.isPending}
        problem={save.error}
        onClose={close}
        onConfirm={() => save.mutate({ ...settingsOf(previews), enabled: false }, { onSuccess: close })}
      >
        The previews that exist are removed with their data. The settings and the webhook's secret are kept.
      </ConfirmDialog>
    </>
  )
}

function summaryOf({ enabled, limit, hours, options }: Previews): string {
  if (!enabled) return 'Each pull request can get a copy of this environment, with its own URL.'
  const data = hasData(options) ? 'with data' : 'without data'
  return `At most ${limit} at once, ${data}, each for ${count(hours, 'hour')} after its last commit.`
}

export function PreviewsCard({
  source,
  isEditing,
  onEdit,
  onClose,
}: {
  source: EnvironmentDetail
  isEditing: boolean
  onEdit: () => void
  onClose: () => void
}): ReactElement {
  const mayChange = useMayChangeAnywhere()
  const query = useQuery(previewsQuery(source.id))
  const hasApp = source.services.some((one) => one.is_app && !one.is_outside)
  return (
    <QueryView query={query} what="the previews" isEmpty={({ enabled }) => !(enabled || hasApp || isEditing)}>
      {(previews) => (
        <section className="card" aria-labelledby="previews-head">
          <header>
            <h2 id="previews-head">Previews</h2>
            <span className="dim small">{summaryOf(previews)}</span>
            {mayChange && (
              <span className="end row">
                {previews.enabled && <TurnOff id={source.id} previews={previews} />}
                <Button small onClick={onEdit}>
                  {previews.enabled ? 'Change settings' : 'Turn on previews'}
                </Button>
              </span>
            )}
          </header>
          {previews.enabled && previews.results.length === 0 && (
            <p className="pad dim">No pull request has a preview now.</p>
          )}
          {previews.results.map((one) => (
            <PullRequest key={one.id} preview={one} project={source.project.name}>
              <Allow preview={one} />
            </PullRequest>
          ))}
          {previews.enabled && <Webhook id={source.id} previews={previews} />}
          {previews.enabled && previews.namespace_manifest && <Namespaces manifest={previews.namespace_manifest} />}
          {isEditing && <PreviewsDialog source={source} previews={previews} onClose={onClose} />}
        </section>
      )}
    </QueryView>
  )
}

/** On the tab of a preview: its pull request, which is listed by the environment that it is copied from. */
export function PreviewOrigin({ project, environment }: { project: Project; environment: Environment }): ReactElement {
  const org = useOrg()
  const sources = project.environments.filter((one) => !one.expires_at)
  const answers = useQueries({ queries: sources.map(({ id }) => previewsQuery(id)) })
  return (
    <>
      {sources.map((source, i) => {
        const preview = answers[i]?.data?.results.find((one) => one.environment === environment.name)
        return (
          preview && (
            <section key={source.id} className="card" aria-label="Pull request">
              <header>
                <h2>
                  A preview of <Link {...environmentLink(org, source)}>{source.name}</Link>
                </h2>
              </header>
              <PullRequest preview={preview}>
                <Allow preview={preview} />
              </PullRequest>
            </section>
          )
        )
      })}
    </>
  )
}
