/** The owners' setting for whether an approval takes two people. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { Organization } from '../../../api/types'
import { ProblemPanel } from '../../../components/problem-panel'
import { changeOrganization, organizationQuery } from '../api/organizations'

export function ApprovalsCard({ organization }: { organization: Organization }): ReactElement | null {
  const queryClient = useQueryClient()
  const change = useMutation({
    mutationFn: (needs_second_person: boolean) => changeOrganization(organization, { needs_second_person }),
    onSuccess: (changed) => queryClient.setQueryData(organizationQuery(organization.slug).queryKey, changed),
  })
  if (organization.role !== 'owner') return null
  return (
    <section className="card" aria-labelledby="approvals">
      <header>
        <h2 id="approvals">Model approvals</h2>
      </header>
      <div className="pad">
        <label className="row">
          <input
            type="checkbox"
            checked={organization.needs_second_person}
            disabled={change.isPending}
            onChange={({ target }) => change.mutate(target.checked)}
          />
          <span className="grow">Require two approvals</span>
        </label>
        <p className="dim small">
          Two members must approve each version of a model, even if its promotion rules require no approval.
        </p>
        {change.error ? <ProblemPanel problem={change.error} alert /> : null}
      </div>
    </section>
  )
}
