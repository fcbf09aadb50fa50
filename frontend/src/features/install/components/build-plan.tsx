/** What the portal has read in the repository, before anything is built. */
import { Fragment, type ReactElement } from 'react'
import type { BuildPlan as Plan } from '../../../api/types'
import { Button } from '../../../components/button'
import { Icon } from '../../../components/icon'
import { QueryView, Skeleton } from '../../../components/states'
import { setPath } from '../../../lib/form/values'
import type { BuildPlanState } from '../use-build-plan'
import type { InstallFormState } from '../use-install-form'

const randomSecret = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(32)), (byte) => byte.toString(16).padStart(2, '0')).join('')

function WantedVariables({ plan, state }: { plan: Plan; state: InstallFormState }): ReactElement {
  const add = () => {
    const secrets = { ...state.secrets }
    let { values } = state
    for (const { name, value, is_generated: isGenerated } of plan.variables) {
      if (isGenerated) secrets[`secrets.${name}`] = randomSecret()
      else values = setPath(values, `env.${name}`, value)
    }
    state.setValues(values, secrets)
  }
  return (
    <div className="note v-degraded">
      <p className="grow break">
        {plan.variables[0]?.file} asks for {plan.variables.map((one) => one.name).join(', ')}.
      </p>
      <Button small onClick={add}>
        Add the variables
      </Button>
    </div>
  )
}

/** The language and the start command in one line, which opens to all choices. */
function Choices({ rows }: { rows: Plan['rows'] }): ReactElement {
  const [language, ...others] = rows
  const start = others.find(({ setting }) => setting === 'command')
  return (
    <details className="more">
      <summary>
        <Icon name="right" className="chev" />
        <span className="break">
          Build plan: {language?.value} {start && <code className="small dim">{start.value}</code>}
        </span>
      </summary>
      <div className="stack">
        <dl className="kv">
          {rows.map(({ title, value, file }) => (
            <Fragment key={title + value + file}>
              <dt>{title}</dt>
              <dd className="break">
                <code>{value}</code> {file && <span className="small dim block-line">from {file}</span>}
              </dd>
            </Fragment>
          ))}
        </dl>
        <p className="small dim">Change any of these under Advanced settings.</p>
      </div>
    </details>
  )
}

export function BuildPlan(props: { state: InstallFormState; plan: BuildPlanState }): ReactElement {
  const { state } = props
  const { query, isAsked } = props.plan
  if (!isAsked && !query.data)
    return <p className="small dim">The build plan appears when these fields are complete.</p>
  return (
    <section className="stack" aria-label="Build plan" aria-busy={query.isFetching}>
      <QueryView query={query} what="the build plan" skeleton={<Skeleton height="2.8rem" />}>
        {(plan) => (
          <>
            {plan.rows.length > 0 && <Choices rows={plan.rows} />}
            {plan.problem && (
              <p className="note v-failed break" role="alert">
                {plan.problem}
              </p>
            )}
            {plan.notes.map((note) => (
              <p key={note} className="note v-degraded break">
                {note}
              </p>
            ))}
            {plan.variables.length > 0 && <WantedVariables plan={plan} state={state} />}
          </>
        )}
      </QueryView>
    </section>
  )
}
