/** What the portal has read in the repository, before anything is built. */
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import { Fragment, type ReactElement, useMemo } from 'react'
import type { BuildPlan as Plan } from '../../../api/types'
import { Button } from '../../../components/button'
import { QueryView, Skeleton } from '../../../components/states'
import { withSecrets } from '../../../lib/form/secrets'
import { setPath } from '../../../lib/form/values'
import { buildPlanQuery } from '../api/build-plan'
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

/** It is read only while the repository is not being typed, so that a token goes to no half-written address. */
export function BuildPlan(props: { org: string; state: InstallFormState; isTyping: boolean }): ReactElement {
  const { org, state, isTyping } = props
  const { package: name } = useParams({ from: '/app/o/$org/catalogue/$package/install' })
  const typed = useMemo(() => withSecrets(state.values, state.secrets), [state.values, state.secrets])
  const [values] = useDebouncedValue(typed, 400)
  const enabled = !isTyping && state.valid && values === typed
  const query = useQuery({ ...buildPlanQuery(org, { package: name, values }), enabled })
  if (!enabled && !query.data) return <p className="small dim">The build plan appears when you leave these fields.</p>
  return (
    <section className="stack" aria-label="Build plan" aria-busy={query.isFetching}>
      <b>Build plan</b>
      <QueryView query={query} what="the build plan" skeleton={<Skeleton height="6rem" />}>
        {(plan) => (
          <>
            {plan.rows.length > 0 && (
              <>
                <dl className="kv">
                  {plan.rows.map(({ title, value, file }) => (
                    <Fragment key={title + value}>
                      <dt>{title}</dt>
                      <dd className="break">
                        <code>{value}</code> {file && <span className="small dim block-line">from {file}</span>}
                      </dd>
                    </Fragment>
                  ))}
                </dl>
                <p className="small dim">Change any of these in the settings below.</p>
              </>
            )}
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
