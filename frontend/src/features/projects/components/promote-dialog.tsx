/** Deploys the images of one environment in another, after showing each image before and after. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useId, useState } from 'react'
import { api } from '../../../api/client'
import type { Environment, Project } from '../../../api/types'
import { QueryView, Skeleton } from '../../../components/states'
import { promotionTargets } from '../../../lib/projects'
import { promotionPlanQuery } from '../api/plans'
import { useProjectRequest } from '../api/projects'
import { projectTexts } from '../rules/texts'
import { FormDialog } from './form-dialog'

export function PromoteDialog({
  project,
  source,
  onClose,
}: {
  project: Project
  source: Environment
  onClose: () => void
}): ReactElement {
  const id = useId()
  const targets = promotionTargets(project, source)
  const [to, setTo] = useState(targets[0]?.name ?? '')
  const plan = useQuery(promotionPlanQuery(source.id, to))
  const promote = useProjectRequest(async () => {
    const done = await api.post('/environments/{id}/promote/', { path: { id: source.id }, body: { to } })
    return { project: project.name, environment: done.to }
  })
  const hasChanges = plan.data?.apps.some((app) => app.before !== app.after)
  return (
    <FormDialog
      title={`Promote ${source.name}`}
      verb={`Promote to ${to}`}
      request={promote}
      disabled={!hasChanges}
      onSubmit={() => promote.mutate()}
      onClose={onClose}
    >
      <p className="dim">
        The apps of {to} get the images that run in {source.name}. Nothing is built, and their variables and data stay.
      </p>
      {targets.length > 1 && (
        <div className="field">
          <label htmlFor={id}>To</label>
          <select id={id} className="in" value={to} onChange={(event) => setTo(event.target.value)}>
            {targets.map((one) => (
              <option key={one.id}>{one.name}</option>
            ))}
          </select>
        </div>
      )}
      <QueryView query={plan} what="the images" skeleton={<Skeleton height="5rem" />}>
        {({ apps }) => (
          <ul className="plan-lines">
            {apps.map((app) => (
              <li key={app.name}>
                <b>{app.name}</b> {app.before === app.after && <span className="tag">unchanged</span>}
                <dl className="kv small">
                  <dt>Before</dt>
                  <dd className="mono">{app.before}</dd>
                  <dt>After</dt>
                  <dd className="mono">{app.after}</dd>
                  {app.commit && (
                    <>
                      <dt>Commit</dt>
                      <dd>
                        <code>{app.commit.slice(0, 7)}</code> {app.message}
                      </dd>
                    </>
                  )}
                </dl>
              </li>
            ))}
          </ul>
        )}
      </QueryView>
      {hasChanges === false && <p role="status">{projectTexts.upToDate(to)}</p>}
    </FormDialog>
  )
}
