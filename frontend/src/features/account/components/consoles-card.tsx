/** The owners' setting for who may open consoles of the organization's services. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { type ReactElement, useId } from 'react'
import type { Organization } from '../../../api/types'
import { ProblemPanel } from '../../../components/problem-panel'
import { useRole } from '../../../lib/session'
import { changeOrganization, organizationQuery } from '../api/organizations'

const choices: [Organization['consoles'], string][] = [
  ['members', 'Members and owners'],
  ['owners', 'Owners only'],
  ['nobody', 'Nobody'],
]

export function ConsolesCard({ org }: { org: string }): ReactElement | null {
  const isOwner = useRole() === 'owner'
  const queryClient = useQueryClient()
  const { data } = useQuery({ ...organizationQuery(org), enabled: isOwner })
  const change = useMutation({
    mutationFn: ({ opened, consoles }: { opened: Organization; consoles: Organization['consoles'] }) =>
      changeOrganization(opened, { consoles }),
    onSuccess: (changed) => queryClient.setQueryData(organizationQuery(org).queryKey, changed),
  })
  const id = useId()
  if (!isOwner || !data) return null
  return (
    <section className="card" aria-labelledby={`${id}-head`}>
      <header>
        <h2 id={`${id}-head`}>Consoles</h2>
      </header>
      <div className="pad">
        <div className="field">
          <label htmlFor={id}>Who may open consoles of services</label>
          <select
            className="in"
            id={id}
            value={data.consoles}
            disabled={change.isPending}
            aria-describedby={`${id}-help`}
            onChange={(event) =>
              change.mutate({ opened: data, consoles: event.target.value as Organization['consoles'] })
            }
          >
            {choices.map(([value, label]) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
          <span className="help" id={`${id}-help`}>
            A console gives full access to a service’s data. Open consoles of anyone who loses access are closed.
          </span>
        </div>
        {change.error ? <ProblemPanel problem={change.error} alert /> : null}
      </div>
    </section>
  )
}
