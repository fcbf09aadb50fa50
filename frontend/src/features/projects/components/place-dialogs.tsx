/** A new project and a new empty environment: each is a name for a cluster and a namespace. */
import { type ReactElement, type ReactNode, useState } from 'react'
import { api } from '../../../api/client'
import type { Project, Service } from '../../../api/types'
import { Field } from '../../../components/field'
import { fieldErrors } from '../../../components/form-problem'
import { useCreateProject, useProjectRequest } from '../api/projects'
import { ClusterField } from './cluster-field'
import { Advanced, FormDialog } from './form-dialog'

interface Place {
  name: string
  cluster: string
  namespace: string
}

function PlaceDialog({
  title,
  first,
  request,
  onClose,
  children,
}: {
  title: string
  first: Place
  request: { mutate: (place: Place) => void; isPending: boolean; error: unknown }
  onClose: () => void
  children: ReactNode
}): ReactElement {
  const [place, setPlace] = useState(first)
  const set = (part: Partial<Place>) => setPlace((now) => ({ ...now, ...part }))
  const errors = fieldErrors(request.error)
  return (
    <FormDialog
      title={title}
      verb="Create"
      request={request}
      fields={['name', 'namespace']}
      onSubmit={() => request.mutate(place)}
      onClose={onClose}
    >
      <p className="dim">{children}</p>
      <Field
        label="Name"
        help="Lowercase letters, digits and hyphens."
        required
        autoComplete="off"
        value={place.name}
        errors={errors.name}
        onChange={(event) => set({ name: event.target.value })}
      />
      <ClusterField value={place.cluster} onChange={(cluster) => set({ cluster })} />
      <Advanced hasError={'namespace' in errors}>
        <Field
          label="Namespace"
          help="Made from the name if you leave it empty. The services that it has already belong to the environment."
          autoComplete="off"
          value={place.namespace}
          errors={errors.namespace}
          onChange={(event) => set({ namespace: event.target.value })}
        />
      </Advanced>
    </FormDialog>
  )
}

export function NewProjectDialog({ service, onClose }: { service?: Service; onClose: () => void }): ReactElement {
  const first = { name: service?.name ?? '', cluster: service?.cluster.id ?? '', namespace: service?.namespace ?? '' }
  return (
    <PlaceDialog title="New project" first={first} request={useCreateProject()} onClose={onClose}>
      {service
        ? `${service.name} and the services that it uses become its environment production. None of them changes.`
        : 'It starts with one environment, production, to which you add services.'}
    </PlaceDialog>
  )
}

export function NewEnvironmentDialog({ project, onClose }: { project: Project; onClose: () => void }): ReactElement {
  const request = useProjectRequest(async (body: Place) => {
    const made = await api.post('/projects/{id}/environments/', { path: { id: project.id }, body })
    return { project: project.name, environment: made.name }
  })
  const first = { name: '', cluster: project.environments[0]?.cluster.id ?? '', namespace: '' }
  return (
    <PlaceDialog title="Add an empty environment" first={first} request={request} onClose={onClose}>
      Nothing is installed in it. To get the services of another environment, copy that one instead.
    </PlaceDialog>
  )
}
