/** The name of an organization; owners can change it. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Organization } from '../../../api/types'
import { Button } from '../../../components/button'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { toast } from '../../../components/toasts'
import { sessionQuery, useRole } from '../../../lib/session'
import { changeOrganization, organizationQuery } from '../api/organizations'

export function NameCard({ organization }: { organization: Organization }): ReactElement {
  const isOwner = useRole() === 'owner'
  const queryClient = useQueryClient()
  const [opened, setOpened] = useState(organization)
  const [name, setName] = useState(opened.name)
  const rename = useMutation({
    mutationFn: () => changeOrganization(opened, { name: name.trim() }),
    onSuccess: (saved) => {
      setOpened(saved)
      queryClient.setQueryData(organizationQuery(saved.slug).queryKey, saved)
      toast('The organization was renamed.')
      return queryClient.invalidateQueries({ queryKey: sessionQuery.queryKey })
    },
  })
  const errors = rename.error ? asProblem(rename.error).fields.name : undefined
  const submit = (event: FormEvent) => {
    event.preventDefault()
    rename.mutate()
  }
  return (
    <section className="card" aria-labelledby="organization-head">
      <header>
        <h2 id="organization-head">Organization</h2>
      </header>
      <form className="pad stack" onSubmit={submit}>
        <div className="fields">
          <Field
            label="Name"
            value={name}
            required
            maxLength={80}
            disabled={!isOwner}
            help={isOwner ? undefined : 'Owners can change it.'}
            errors={errors}
            onChange={(event) => setName(event.target.value)}
          />
          <Field label="Short name" value={opened.slug} disabled help="Used in URLs and commands. It never changes." />
        </div>
        {rename.error && !errors ? <ProblemPanel problem={rename.error} alert /> : null}
        {isOwner && (
          <Button type="submit" busy={rename.isPending} disabled={name.trim() === opened.name}>
            Save
          </Button>
        )}
      </form>
    </section>
  )
}
