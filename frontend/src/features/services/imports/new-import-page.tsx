/** The first step of bringing in a database: installing the empty service that receives it. */
import { useQuery } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import { Button, ButtonLink } from '../../../components/button'
import { Field } from '../../../components/field'
import { FormProblem, fieldErrors } from '../../../components/form-problem'
import { PageHead } from '../../../components/page'
import { Empty, QueryView } from '../../../components/states'
import { packageQuery } from '../../../lib/packages'
import { useOrg } from '../../../lib/session'
import { clustersQuery } from '../../../lib/subjects'
import { importingPackagesQuery, useInstallForImport } from '../api/imports'

type Options = { value: string; title: string }[]

function Select(props: { label: string; name: string; options: Options; onChange?: (value: string) => void }) {
  const id = useId()
  return (
    <div className="field">
      <label htmlFor={id}>{props.label}</label>
      <select id={id} name={props.name} className="in" onChange={({ target }) => props.onChange?.(target.value)}>
        {props.options.map(({ value, title }) => (
          <option key={value} value={value}>
            {title}
          </option>
        ))}
      </select>
    </div>
  )
}

function InstallForm({ org, packages, clusters }: { org: string; packages: Options; clusters: Options }): ReactElement {
  const [chosen, setChosen] = useState(packages[0]?.value ?? '')
  const { data, isLoading } = useQuery(packageQuery(chosen))
  const plans = (data?.plans ?? []).map(({ name, title, summary }) => ({ value: name, title: `${title}: ${summary}` }))
  const install = useInstallForImport(org)
  const navigate = useNavigate()
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    const text = (name: string) => (form.get(name) as string | null) ?? ''
    install.mutate(
      { package: chosen, name: text('name'), cluster: text('cluster'), plan: text('plan') || undefined },
      {
        onSuccess: ({ subject }) =>
          void navigate({
            to: '/o/$org/services/$id',
            params: { org, id: subject.id ?? '' },
            search: { do: 'import' },
          }),
      },
    )
  }
  return (
    <section className="card">
      <form className="pad stack" onSubmit={submit}>
        <Select label="Engine" name="package" options={packages} onChange={setChosen} />
        <Field label="Name" name="name" required errors={fieldErrors(install.error).name} />
        <Select label="Cluster" name="cluster" options={clusters} />
        <Select label="Plan" name="plan" options={isLoading ? [{ value: '', title: 'Loading…' }] : plans} />
        <FormProblem error={install.error} fields={['name']} />
        <Button variant="main" type="submit" busy={install.isPending}>
          Install and choose the source
        </Button>
      </form>
    </section>
  )
}

export function NewImportPage(): ReactElement {
  const org = useOrg()
  const [packages, clusters] = [useQuery(importingPackagesQuery(org)), useQuery(clustersQuery(org))]
  const real = (clusters.data?.results ?? []).filter(({ state, is_practice }) => state === 'registered' && !is_practice)
  const connect = (
    <ButtonLink variant="main" to="/o/$org/clusters/new" params={{ org }}>
      Connect a cluster
    </ButtonLink>
  )
  const noCluster = (
    <Empty title="No real cluster is connected" action={connect}>
      The copy runs in your cluster, which has to reach the database.
    </Empty>
  )
  return (
    <>
      <PageHead
        title="Import an existing database"
        lead="A new service gets a copy of a running server or of a dump file. The source is checked first."
      />
      <QueryView query={clusters} what="the clusters" isEmpty={() => real.length === 0} empty={noCluster}>
        {() => (
          <QueryView
            query={packages}
            what="the engines"
            isEmpty={({ results }) => results.length === 0}
            empty={<Empty title="No package of the catalogue imports databases" />}
          >
            {({ results }) => (
              <InstallForm
                org={org}
                packages={results.map((one) => ({ value: one.package, title: `${one.title} (${one.package})` }))}
                clusters={real.map(({ id, name }) => ({ value: id, title: name }))}
              />
            )}
          </QueryView>
        )}
      </QueryView>
    </>
  )
}
