/** A pull request with the state of its preview. */
import { Link } from '@tanstack/react-router'
import type { ReactElement, ReactNode } from 'react'
import type { VerdictName } from '../../../api/types'
import { VerdictIcon } from '../../../components/icon'
import { Until } from '../../../components/time'
import { useOrg } from '../../../lib/session'
import type { Preview } from '../api/previews'
import { OutsideLink } from './outside-link'

const states: Record<Preview['state'], [VerdictName, string]> = {
  needs_permission: ['suspended', 'Waiting for a member to allow it'],
  waiting: ['degraded', 'Waiting'],
  deploying: ['progressing', 'Deploying'],
  ready: ['healthy', 'Ready'],
  failed: ['failed', 'Failed'],
  removing: ['progressing', 'Being removed'],
  removed: ['suspended', 'Removed until its next commit'],
}

/** With `project` it links to its environment; `children` are further buttons. */
export function PullRequest({
  preview,
  project,
  children,
}: {
  preview: Preview
  project?: string
  children?: ReactNode
}): ReactElement {
  const org = useOrg()
  const [verdict, word] = states[preview.state]
  const { environment } = preview
  return (
    <div className="act">
      <VerdictIcon verdict={verdict} />
      <div className="break">
        <b>
          <OutsideLink href={preview.request_url}>
            #{preview.number} {preview.title}
          </OutsideLink>
        </b>{' '}
        {(preview.is_fork || preview.is_bot) && (
          <span className="tag warn">
            {preview.is_fork ? 'fork' : 'bot'}
            {environment && (preview.has_secrets ? ', with secrets and data' : ', without secrets and data')}
          </span>
        )}
        <p className="small">
          {word} · {preview.repository} · <code>{preview.commit.slice(0, 7)}</code>
          {environment && preview.state !== 'removing' && (
            <>
              {' '}
              · expires <Until at={preview.expires_at} />
            </>
          )}
        </p>
        {preview.problem && <p>{preview.problem}</p>}
        {preview.is_held && project && (
          <p>Its workers and release commands are paused, because it has the credentials of its source.</p>
        )}
        {preview.report_problem && <p className="small">{preview.report_problem}</p>}
        {preview.app_url && project && (
          <p>
            <OutsideLink href={preview.app_url} />
          </p>
        )}
      </div>
      <div className="fix">
        {project && environment && (
          <Link className="btn sm" to="/o/$org/projects/$project/$environment" params={{ org, project, environment }}>
            Open {environment}
          </Link>
        )}
        {children}
      </div>
    </div>
  )
}
