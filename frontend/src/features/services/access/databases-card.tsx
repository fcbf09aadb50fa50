/** The databases, topics, buckets or keyspaces that the server has now. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { FormProblem, fieldErrors } from '../../../components/form-problem'
import { NeedsRealCluster } from '../../../components/needs-real-cluster'
import { QueryView } from '../../../components/states'
import { useFollow } from '../../../lib/follow'
import { useMayChange } from '../../../lib/session'
import { reportQuery } from '../api/reports'
import { useCreateDatabase, useDeleteDatabase } from '../api/users'
import { ReportTable } from '../reports/report-table'
import { useService } from '../use-service'
import { DeleteDataDialog } from './delete-data-dialog'

function CreateDialog({ noun, onClose }: { noun: string; onClose: () => void }): ReactElement {
  const { service, org } = useService()
  const [name, setName] = useState('')
  const [app, setApp] = useState('')
  const create = useCreateDatabase(service.id)
  const follow = useFollow(org)
  return (
    <ConfirmDialog
      title={`Create a ${noun} in ${service.name}`}
      opened
      verb="Create"
      disabled={!name}
      busy={create.isPending}
      onClose={onClose}
      onConfirm={() => follow(create.mutateAsync({ name, app }))}
    >
      <div className="stack">
        {' '}
        <Field
          label="Name"
          autoComplete="off"
          errors={fieldErrors(create.error).name}
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
        <Field
          label="For the app (optional)"
          autoComplete="off"
          help={`Its name, or NAMESPACE/NAME. It gets this ${noun} when you bind it. Otherwise create a user next.`}
          errors={fieldErrors(create.error).app}
          value={app}
          onChange={({ target }) => setApp(target.value)}
        />
        <FormProblem error={create.error} fields={['name', 'app']} />
      </div>
    </ConfirmDialog>
  )
}

/** `main` is the main database, if databases can be created and deleted. */
export function DatabasesCard({
  title,
  declared,
  main,
}: {
  title: string
  declared: string[]
  main?: string
}): ReactElement {
  const { service } = useService()
  const query = useQuery({ ...reportQuery(service.id, 'databases'), enabled: !service.cluster.is_practice })
  const mayChange = useMayChange() && main !== undefined
  const [isCreating, setCreating] = useState(false)
  const remove = useDeleteDatabase(service.id)
  const [deleted, setDeleted] = useState<string>()
  const noun = title.toLowerCase().replace(/s$/, '')
  return (
    <section className="card" aria-labelledby="databases">
      <header>
        <h2 id="databases">{title}</h2>
        {mayChange && (
          <Button small className="end" onClick={() => setCreating(true)}>
            Create a {noun}
          </Button>
        )}
      </header>
      {service.cluster.is_practice ? (
        <NeedsRealCluster className="pad dim">
          {declared.length > 0 && `Configured: ${declared.join(', ')}. `}A practice cluster runs no real server that
          could list its {title.toLowerCase()}.
        </NeedsRealCluster>
      ) : (
        <QueryView query={query} what={`the ${title.toLowerCase()}`}>
          {(report) => (
            <ReportTable
              report={report}
              action={({ cells: [name] }) =>
                mayChange &&
                name !== main && (
                  <Button small variant="quiet" onClick={() => setDeleted(name)}>
                    Delete<span className="vh"> {name}</span>
                  </Button>
                )
              }
            />
          )}
        </QueryView>
      )}
      {isCreating && <CreateDialog noun={noun} onClose={() => setCreating(false)} />}
      {deleted && (
        <DeleteDataDialog noun={noun} name={deleted} remove={remove} onClose={() => setDeleted(undefined)}>
          Its sessions are closed. Its data can be recovered only from a backup.
        </DeleteDataDialog>
      )}
    </section>
  )
}
