/** The forms that add a service account, a token and a CI job. */
import type { UseMutationResult } from '@tanstack/react-query'
import type { FormEvent, ReactElement, ReactNode } from 'react'
import { api, asProblem } from '../../../api/client'
import type { ServiceAccount } from '../../../api/types'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { TokenDialog } from '../../../components/token-dialog'
import { useAccountChange } from '../api/service-accounts'
import { RightsFields, readRights } from './rights-fields'

const DAY = 24 * 60
const lifetimes = { '15 minutes': 15, '1 day': DAY, '30 days': 30 * DAY, '90 days': 90 * DAY, '1 year': 365 * DAY }

interface Props {
  account: ServiceAccount
  onClose: () => void
}

function AddDialog<Result>({
  title,
  verb,
  add,
  onClose,
  onAdded,
  children,
}: {
  title: string
  verb: string
  add: UseMutationResult<Result, Error, FormData>
  onClose: () => void
  onAdded?: () => void
  children: (errors: Record<string, string[]>) => ReactNode
}): ReactElement {
  const problem = add.error ? asProblem(add.error) : null
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    add.mutate(new FormData(event.currentTarget), { onSuccess: onAdded })
  }
  return (
    <Dialog title={title} opened onClose={onClose} size="34rem">
      <form className="stack" onSubmit={submit}>
        {children(problem?.fields ?? {})}
        {problem && Object.keys(problem.fields).length === 0 && <ProblemPanel problem={problem} alert />}
        <FormFooter busy={add.isPending} onCancel={onClose}>
          {verb}
        </FormFooter>
      </form>
    </Dialog>
  )
}

export function NewAccount({ org, onClose }: { org: string; onClose: () => void }): ReactElement {
  const add = useAccountChange((data: FormData) =>
    api.post('/organizations/{org}/service-accounts/', { path: { org }, body: { name: String(data.get('name')) } }),
  )
  return (
    <AddDialog title="New service account" verb="Create" add={add} onClose={onClose} onAdded={onClose}>
      {(errors) => (
        <Field
          label="Name"
          name="name"
          required
          maxLength={40}
          data-autofocus
          help="Lowercase letters, digits and hyphens, such as shop-ci."
          errors={errors.name}
        />
      )}
    </AddDialog>
  )
}

export function NewScopedToken({ account: { id, name }, onClose }: Props): ReactElement {
  const add = useAccountChange((data: FormData) =>
    api.post('/service-accounts/{id}/tokens/', {
      path: { id },
      body: { name: String(data.get('name')), expires_in_minutes: Number(data.get('minutes')), ...readRights(data) },
    }),
  )
  if (add.data) return <TokenDialog name={add.data.name} token={add.data.token} onClose={onClose} />
  return (
    <AddDialog title={`New token of ${name}`} verb="Create token" add={add} onClose={onClose}>
      {(errors) => (
        <>
          <Field label="Name" name="name" required maxLength={80} data-autofocus errors={errors.name} />
          <RightsFields errors={errors} />
          <div className="field">
            <label htmlFor="token-minutes">Expires after</label>
            <select className="in" id="token-minutes" name="minutes" defaultValue={90 * DAY}>
              {Object.entries(lifetimes).map(([label, minutes]) => (
                <option key={label} value={minutes}>
                  {label}
                </option>
              ))}
            </select>
          </div>
        </>
      )}
    </AddDialog>
  )
}

export function TrustJob({ account: { id, name }, onClose }: Props): ReactElement {
  const add = useAccountChange((data: FormData) => {
    const text = (field: string) => String(data.get(field))
    const job = { issuer: text('issuer'), repository_id: text('repository'), workflow: text('workflow') }
    const body = { ...job, branch: text('branch'), environment: text('environment'), ...readRights(data) }
    return api.post('/service-accounts/{id}/jobs/', { path: { id }, body })
  })
  return (
    <AddDialog title={`Let a CI job act as ${name}`} verb="Trust job" add={add} onClose={onClose} onAdded={onClose}>
      {(errors) => (
        <>
          <Field
            label="Repository ID"
            name="repository"
            required
            pattern="[0-9]+"
            data-autofocus
            help="A number: gh api repos/OWNER/NAME --jq .id, or GitLab's project ID."
            errors={errors.repository_id}
          />
          <Field
            label="Workflow file"
            name="workflow"
            required
            help="Such as .github/workflows/deploy.yml or .gitlab-ci.yml."
            errors={errors.workflow}
          />
          <Field
            label="Branch"
            name="branch"
            defaultValue="main"
            help="Empty for any: everybody who can push then has this access."
            errors={errors.branch}
          />
          <Field label="Environment" name="environment" help="Empty for any." errors={errors.environment} />
          <Field
            label="Issuer"
            name="issuer"
            type="url"
            required
            defaultValue="https://token.actions.githubusercontent.com"
            help="For GitLab, its address."
            errors={errors.issuer}
          />
          <RightsFields errors={errors} />
        </>
      )}
    </AddDialog>
  )
}
