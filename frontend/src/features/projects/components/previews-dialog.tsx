/** Turns previews on, and sets what each of them gets. */
import { type ReactElement, useState } from 'react'
import type { EnvironmentDetail } from '../../../api/types'
import { Field } from '../../../components/field'
import { fieldErrors } from '../../../components/form-problem'
import { useCopyPlan } from '../api/plans'
import { type Previews, useSavePreviews } from '../api/previews'
import { requested } from '../rules/copy'
import { type OwnVariable, plannedVariables, variableChanges } from '../rules/own-variables'
import { CopyFields, CopyPlanView } from './copy-fields'
import { Choice, FormDialog } from './form-dialog'

export function PreviewsDialog({
  source,
  previews,
  onClose,
}: {
  source: EnvironmentDetail
  previews: Previews
  onClose: () => void
}): ReactElement {
  const [opened] = useState(previews)
  const [options, setOptions] = useState(opened.options)
  const [limit, setLimit] = useState(String(opened.limit))
  const [hours, setHours] = useState(String(opened.hours))
  const [token, setToken] = useState('')
  const [dropsToken, setDropsToken] = useState(false)
  const [stored] = useState<OwnVariable[]>(opened.variables.map((own) => ({ ...own, isSecret: own.value === null })))
  const [variables, setVariables] = useState(stored)
  const [forkVariables, setForkVariables] = useState(opened.fork_variables.join(', '))
  const plan = useCopyPlan(source.id, { name: 'pr-number', ...requested(options), ...plannedVariables(variables) })
  const save = useSavePreviews(source.id, opened)
  const errors = fieldErrors(save.error)
  const body = {
    ...requested(options),
    ...variableChanges(stored, variables),
    fork_variables: forkVariables.split(/[\s,]+/).filter(Boolean),
    enabled: true,
    limit: Number(limit),
    hours: Number(hours),
    token: token || (dropsToken ? '' : undefined),
  }
  return (
    <FormDialog
      title={`Previews of ${source.name}`}
      verb={opened.enabled ? 'Save' : 'Turn on'}
      request={save}
      fields={['limit', 'hours', 'token', 'fork_variables']}
      onSubmit={() => save.mutate(body, { onSuccess: onClose })}
      onClose={onClose}
    >
      <div className="fields">
        <Field
          label="Maximum concurrent previews"
          help="Further pull requests wait."
          type="number"
          min={1}
          required
          value={limit}
          errors={errors.limit}
          onChange={(event) => setLimit(event.target.value)}
        />
        <Field
          label="Hours until removal"
          help="Counted from the last commit."
          type="number"
          min={1}
          required
          value={hours}
          errors={errors.hours}
          onChange={(event) => setHours(event.target.value)}
        />
      </div>
      <Field
        label="Token for commit statuses (optional)"
        help={
          opened.has_token
            ? 'One is stored. Leave this empty to keep it.'
            : "It shows the preview's state and link at the commit. Without one, the app's access token is tried."
        }
        type="password"
        autoComplete="new-password"
        value={token}
        errors={errors.token}
        onChange={(event) => setToken(event.target.value)}
      />
      <Field
        label="Variables for forks and bots (optional)"
        help="Names, separated by commas. Unless a member trusts it, such a preview gets no other variable."
        className="in mono"
        autoComplete="off"
        value={forkVariables}
        errors={errors.fork_variables}
        onChange={(event) => setForkVariables(event.target.value)}
      />
      <CopyFields
        source={source}
        options={options}
        variables={variables}
        plan={plan}
        onChange={setOptions}
        onVariables={setVariables}
      >
        {opened.has_token && <Choice label="Delete the stored token" checked={dropsToken} onChange={setDropsToken} />}
      </CopyFields>
      <CopyPlanView title="What each preview gets" plan={plan} />
    </FormDialog>
  )
}
