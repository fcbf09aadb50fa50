/** CI jobs that publish without a stored secret, and the workflow for such a job. */
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import { Button } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { OwnersOnly } from '../../../components/owners-only'
import { ProblemPanel } from '../../../components/problem-panel'
import { Empty, QueryView, Skeleton } from '../../../components/states'
import { TimeAgo } from '../../../components/time'
import { jobsQuery, useJobs } from '../api/jobs'
import { githubWorkflow, gitlabJob } from '../rules/workflows'

const github = 'https://token.actions.githubusercontent.com'

function AddJob({ provider, onClose }: { provider: string; onClose: () => void }): ReactElement {
  const { add } = useJobs(provider)
  const [issuer, setIssuer] = useState(github)
  const isGithub = issuer === github
  const problem = add.error ? asProblem(add.error) : null
  if (add.data) {
    const text = (isGithub ? githubWorkflow : gitlabJob)(window.location.origin, provider, add.data.environment)
    return (
      <Dialog
        title="The job can now publish"
        opened
        onClose={onClose}
        size="44rem"
        footer={
          <Button variant="main" onClick={onClose}>
            Close
          </Button>
        }
      >
        <p>Add this to {add.data.workflow}:</p>
        <CodeBlock text={text} label="job" />
      </Dialog>
    )
  }
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const data = new FormData(event.currentTarget)
    const text = (name: string) => String(data.get(name) ?? '').trim()
    add.mutate({
      issuer,
      repository_id: text('repository_id'),
      workflow: text('workflow'),
      environment: text('environment'),
    })
  }
  return (
    <Dialog title="Publish from CI" opened onClose={onClose} size="34rem">
      <form className="stack" onSubmit={submit}>
        <div className="field">
          <label htmlFor="ci">CI system</label>
          <select
            className="in"
            id="ci"
            value={isGithub ? 'github' : 'gitlab'}
            onChange={(event) => setIssuer(event.target.value === 'github' ? github : 'https://gitlab.com')}
          >
            <option value="github">GitHub Actions</option>
            <option value="gitlab">GitLab CI</option>
          </select>
        </div>
        {!isGithub && (
          <Field
            label="GitLab URL"
            value={issuer}
            onChange={(event) => setIssuer(event.target.value)}
            errors={problem?.fields.issuer}
          />
        )}
        <Field
          label={isGithub ? 'Repository ID' : 'Project ID'}
          name="repository_id"
          inputMode="numeric"
          required
          help={
            isGithub
              ? 'A number: gh api repos/OWNER/NAME --jq .id'
              : 'A number, which GitLab shows in the menu beside the name of the project.'
          }
          errors={problem?.fields.repository_id}
        />
        <Field
          key={isGithub ? 'github' : 'gitlab'}
          label="Workflow file"
          name="workflow"
          required
          defaultValue={isGithub ? '.github/workflows/release.yml' : '.gitlab-ci.yml'}
          errors={problem?.fields.workflow}
        />
        <Field
          label="Environment"
          name="environment"
          help="Only jobs in this environment. Empty allows any."
          errors={problem?.fields.environment}
        />
        {problem && Object.keys(problem.fields).length === 0 ? <ProblemPanel problem={problem} alert /> : null}
        <FormFooter busy={add.isPending} onCancel={onClose}>
          Allow publishing
        </FormFooter>
      </form>
    </Dialog>
  )
}

export function JobsCard({ provider }: { provider: string }): ReactElement {
  const query = useQuery(jobsQuery(provider))
  const { remove } = useJobs(provider)
  const [adding, setAdding] = useState(false)
  return (
    <section className="card" aria-labelledby="jobs">
      <header>
        <h2 id="jobs">Publish from CI</h2>
        <span className="end">
          <OwnersOnly>
            <Button small onClick={() => setAdding(true)}>
              Add a trusted publisher
            </Button>
          </OwnersOnly>
        </span>
      </header>
      {remove.error ? <ProblemPanel problem={remove.error} alert /> : null}
      <QueryView
        query={query}
        what="the trusted publishers"
        skeleton={<Skeleton height="3rem" />}
        isEmpty={(list) => list.length === 0}
        empty={
          <Empty title="No trusted publishers yet">
            A trusted publisher is a CI job. It signs in with the token of its run; no secret is stored.
          </Empty>
        }
      >
        {(list) => (
          <table className="flat">
            <thead>
              <tr>
                <th>Repository</th>
                <th>Workflow</th>
                <th>Last used</th>
                <th>
                  <span className="vh">Remove</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {list.map((job) => (
                <tr key={job.id}>
                  <td className="break">
                    {job.repository_id} <span className="faint small">{new URL(job.issuer).hostname}</span>
                  </td>
                  <td className="break" data-l="Workflow">
                    {job.workflow}
                    {job.environment && <span className="faint small"> in {job.environment}</span>}
                  </td>
                  <td data-l="Last used">{job.last_used_at ? <TimeAgo at={job.last_used_at} /> : 'never'}</td>
                  <td className="right">
                    <OwnersOnly>
                      <Button
                        small
                        disabled={remove.isPending}
                        aria-label={`Remove ${job.workflow} of ${job.repository_id}`}
                        onClick={() => remove.mutate(job.id)}
                      >
                        Remove
                      </Button>
                    </OwnersOnly>
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </QueryView>
      {adding && <AddJob provider={provider} onClose={() => setAdding(false)} />}
    </section>
  )
}
