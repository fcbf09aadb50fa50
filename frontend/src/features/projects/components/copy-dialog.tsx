/** Copies an environment, after showing what the copy gets. */
import { type ReactElement, useState } from 'react'
import { api } from '../../../api/client'
import type { EnvironmentDetail, Project } from '../../../api/types'
import { Field } from '../../../components/field'
import { fieldErrors } from '../../../components/form-problem'
import { useCopyPlan } from '../api/plans'
import { useProjectRequest } from '../api/projects'
import { defaultOptions, requested } from '../rules/copy'
import { type OwnVariable, plannedVariables, variableFields } from '../rules/own-variables'
import { CopyFields, CopyPlanView } from './copy-fields'
import { FormDialog } from './form-dialog'

export function CopyDialog({
  project,
  source,
  onClose,
}: {
  project: Project
  source: EnvironmentDetail
  onClose: () => void
}): ReactElement {
  const isFree = (name: string) => project.environments.every((one) => one.name !== name)
  const [name, setName] = useState(['staging', 'testing', 'development'].find(isFree) ?? '')
  const [namespace, setNamespace] = useState('')
  const [options, setOptions] = useState(defaultOptions)
  const [variables, setVariables] = useState<OwnVariable[]>([])
  const body = { name, namespace, ...requested(options) }
  const plan = useCopyPlan(source.id, { ...body, ...plannedVariables(variables) })
  const copy = useProjectRequest(async () => {
    await api.post('/environments/{id}/copy/', {
      path: { id: source.id },
      body: { ...body, ...variableFields(variables) },
    })
    return { project: project.name, environment: name }
  })
  const errors = fieldErrors(plan.error)
  return (
    <FormDialog
      title={`Copy ${source.name}`}
      verb="Copy"
      request={copy}
      disabled={!plan.isCurrent}
      onSubmit={() => copy.mutate()}
      onClose={onClose}
    >
      <Field
        label="Name"
        help="The new environment. Its services get new passwords and their own URLs."
        required
        autoComplete="off"
        value={name}
        errors={errors.name}
        onChange={(event) => setName(event.target.value)}
      />
      <CopyFields
        source={source}
        options={options}
        plan={plan}
        hasAdvancedError={'namespace' in errors || 'share' in errors}
        onChange={setOptions}
        variables={variables}
        onVariables={setVariables}
      >
        <Field
          label="Namespace"
          placeholder={plan.last?.namespace}
          autoComplete="off"
          value={namespace}
          errors={errors.namespace}
          onChange={(event) => setNamespace(event.target.value)}
        />
      </CopyFields>
      {name && !errors.name && !errors.namespace && <CopyPlanView title="What is installed" plan={plan} />}
    </FormDialog>
  )
}
