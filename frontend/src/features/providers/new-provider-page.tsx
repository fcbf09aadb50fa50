/** Creates the provider under which an organization publishes packages. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { type FormEvent, type ReactElement, useState } from 'react'
import { api, asProblem } from '../../api/client'
import { Button } from '../../components/button'
import { Field } from '../../components/field'
import { PageHead } from '../../components/page'
import { ProblemPanel } from '../../components/problem-panel'
import { providersQuery } from '../../lib/providers'
import { useMe, useOrg, useRole } from '../../lib/session'

/** "Acme Labs!" → "acme-labs": the name in URLs and commands. */
export const slugOf = (name: string): string =>
  name
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 40)
    .replace(/^-+|-+$/g, '')

export function NewProviderPage(): ReactElement {
  const org = useOrg()
  const isOwner = useRole() === 'owner'
  const navigate = useNavigate()
  const queryClient = useQueryClient()
  const known = useMe().organizations.find((each) => each.slug === org)?.name ?? ''
  const [name, setName] = useState(known)
  const [slug, setSlug] = useState<string | null>(null)
  const create = useMutation({
    mutationFn: () => api.post('/providers/', { body: { organization: org, name, slug: slug ?? slugOf(name) } }),
    onSuccess: async (made) => {
      await queryClient.invalidateQueries({ queryKey: providersQuery.queryKey })
      void navigate({ to: '/p/$provider/packages', params: { provider: made.slug } })
    },
  })
  const problem = create.error ? asProblem(create.error) : null
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    create.mutate()
  }
  return (
    <>
      <PageHead
        title="Publish packages"
        lead="Your organization publishes under the name of a provider. People see it in the catalogue."
      />
      <section className="card">
        <form className="pad stack" style={{ maxWidth: '34rem' }} onSubmit={submit} noValidate>
          <Field
            label="Name"
            value={name}
            maxLength={80}
            errors={problem?.fields.name}
            onChange={(event) => setName(event.target.value)}
          />
          <Field
            label="Short name"
            value={slug ?? slugOf(name)}
            help="Packages are called SHORT-NAME/PACKAGE in commands and addresses. It cannot be changed later."
            errors={problem?.fields.slug}
            onChange={(event) => setSlug(event.target.value)}
          />
          {problem && !problem.fields.name && !problem.fields.slug && <ProblemPanel problem={problem} alert />}
          <div className="row">
            <Button variant="main" type="submit" busy={create.isPending} disabled={!isOwner}>
              Create the provider
            </Button>
            {!isOwner && <span className="small dim">Only owners of the organization can do this.</span>}
          </div>
        </form>
      </section>
    </>
  )
}
