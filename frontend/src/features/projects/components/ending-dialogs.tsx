/** The dialogs that part an environment from its services, or remove both. */
import { type ReactElement, useState } from 'react'
import { api } from '../../../api/client'
import type { Environment, EnvironmentDetail, Project } from '../../../api/types'
import { ConfirmDialog } from '../../../components/dialog'
import { formatList } from '../../../lib/format'
import { saveForm } from '../../../lib/save-form'
import { useProjectRequest } from '../api/projects'
import { ClusterField } from './cluster-field'
import { FormDialog } from './form-dialog'

interface Props {
  environment: EnvironmentDetail
  onClose: () => void
}

const pageOf = ({ project, name }: Environment) => ({ project: project.name, environment: name })
const clusterOf = ({ cluster }: Environment) => ({ cluster: cluster.id })
const confirming = (request: { isPending: boolean; error: unknown; mutate: () => void }) => ({
  opened: true,
  busy: request.isPending,
  problem: request.error,
  onConfirm: () => request.mutate(),
})

export function ClusterDialog({ environment, onClose }: Props): ReactElement {
  const [opened] = useState(clusterOf(environment))
  const [cluster, setCluster] = useState(opened.cluster)
  const save = useProjectRequest(async () => {
    const form = { path: { id: environment.id }, body: { cluster }, opened, fieldsOf: clusterOf }
    return pageOf(await saveForm('put', '/environments/{id}/', form))
  })
  return (
    <FormDialog
      title={`Change the cluster of ${environment.name}`}
      verb="Change the cluster"
      request={save}
      disabled={cluster === opened.cluster}
      onSubmit={() => save.mutate()}
      onClose={onClose}
    >
      <p>
        This moves no service. Move each with <b>Move</b> in its Actions first. {environment.name} then shows the
        services in the namespace {environment.namespace} of the cluster that you choose.
      </p>
      <ClusterField value={cluster} onChange={setCluster} />
    </FormDialog>
  )
}

export function ForgetDialog({ environment, onClose }: Props): ReactElement {
  const forget = useProjectRequest(async () => {
    await api.delete('/environments/{id}/', { path: { id: environment.id } })
    return { project: environment.project.name }
  })
  return (
    <ConfirmDialog
      title={`Remove ${environment.name} from the project`}
      verb="Remove from the project"
      onClose={onClose}
      {...confirming(forget)}
    >
      The environment leaves the project, and its previews are removed. Its services keep running with their data, and
      stay in the list of services.
    </ConfirmDialog>
  )
}

export function RemoveDialog({ environment, onClose }: Props): ReactElement {
  const { id, name, services } = environment
  const remove = useProjectRequest(async () => {
    await api.post('/environments/{id}/remove/', { path: { id }, body: { confirm: name } })
    return pageOf(environment)
  })
  const names = (isOutside: boolean) =>
    formatList(services.filter((one) => one.is_outside === isOutside).map((one) => one.name))
  return (
    <ConfirmDialog
      title={`Remove ${name} with its data`}
      verb="Remove"
      danger
      typeName={name}
      onClose={onClose}
      {...confirming(remove)}
    >
      <div className="stack">
        <p className="break">
          {environment.service_count > 0
            ? `This uninstalls ${names(false)}, and permanently deletes their data.`
            : 'It has no services.'}
        </p>
        {services.some((one) => one.is_outside) && (
          <p className="dim break">What is in other namespaces stays: {names(true)}.</p>
        )}
      </div>
    </ConfirmDialog>
  )
}

export function DeleteProjectDialog({ project, onClose }: { project: Project; onClose: () => void }): ReactElement {
  const remove = useProjectRequest(async () => {
    await api.delete('/projects/{id}/', { path: { id: project.id } })
    return {}
  })
  return (
    <ConfirmDialog
      title={`Delete the project ${project.name}`}
      verb="Delete"
      danger
      onClose={onClose}
      {...confirming(remove)}
    >
      The project and its environments are deleted. Their services keep running with their data, and stay in the list of
      services.
    </ConfirmDialog>
  )
}
