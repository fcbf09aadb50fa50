/** The variables of an app or a job: its own, and those that are built in or come from bindings. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, type ReactNode, useState } from 'react'
import type { ProvidedVariable } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { ManagedNote } from '../../../components/managed-by'
import { Empty, QueryView, SkeletonCard } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { serviceValuesQuery } from '../../../lib/service-values'
import { useMayChange } from '../../../lib/session'
import { providedVariablesQuery } from '../api/get-provided-variables'
import { useService } from '../use-service'
import { referencesIn, referenceTo, type Variable, variablesOf } from './rules/variables'
import { PasteDialog, RemoveDialog, SetDialog } from './variable-dialogs'

type Task = { is: 'set'; variable?: Variable } | { is: 'paste' } | { is: 'remove'; variable: Variable }

function Row(props: { variable: Variable; provided: ProvidedVariable[]; children: ReactNode }): ReactElement {
  const { name, value } = props.variable
  const note = (reference: string) => {
    const found = props.provided.find((one) => one.name === reference && reference !== name)
    if (!found) return 'is not a provided variable, so it is passed as literal text'
    return found.secret ? `comes from ${found.service?.name ?? found.secret}` : 'is built in'
  }
  return (
    <tr>
      <td className="mono break">
        <b>{name}</b>
      </td>
      <td className="break">
        {value === null ? (
          <>
            <span aria-hidden="true">••••••••</span> <span className="tag">secret</span>
          </>
        ) : (
          <div className="mono variable-value">{value || <span className="dim">(empty)</span>}</div>
        )}
        {props.provided.length > 0 &&
          referencesIn(value ?? '').map((reference) => (
            <span key={reference} className="small dim block-line">
              {referenceTo(reference)} {note(reference)}.
            </span>
          ))}
      </td>
      <td className="right">{props.children}</td>
    </tr>
  )
}

function ProvidedCard({ mayChange }: { mayChange: boolean }): ReactElement {
  const { service, org } = useService()
  const query = useQuery(providedVariablesQuery(service.id))
  return (
    <section className="card" aria-labelledby="provided">
      <header>
        <h2 id="provided">Provided variables</h2>
        <span className="faint small">A variable of your own can use one as {referenceTo('NAME')}, or replace it.</span>
        {mayChange && (
          <span className="end">
            <ButtonLink
              small
              to="/o/$org/services/$id/settings/configuration"
              params={{ org, id: service.id }}
              search={{ do: 'change' }}
            >
              Change the bindings
            </ButtonLink>
          </span>
        )}
      </header>
      <QueryView
        query={query}
        what="the provided variables"
        skeleton={<SkeletonCard lines={2} />}
        isEmpty={(all) => all.length === 0}
        empty={<p className="pad dim">None. A bound service adds its variables here once the binding is applied.</p>}
      >
        {(all) => (
          <dl className="pad provided">
            {[...new Map(all.map((one) => [one.secret, one.service]))].map(([secret, source]) => (
              <div key={secret}>
                <dt className="break">
                  {source ? (
                    <Link to="/o/$org/services/$id" params={{ org, id: source.id }}>
                      {source.name}
                    </Link>
                  ) : (
                    secret || 'Built in'
                  )}{' '}
                  <span className="small dim">{source?.title}</span>
                </dt>
                {all
                  .filter((one) => one.secret === secret)
                  .map(({ name }) => (
                    <dd key={name} className="break">
                      <code>{name}</code>
                    </dd>
                  ))}
              </div>
            ))}
          </dl>
        )}
      </QueryView>
    </section>
  )
}

export function VariablesPage(): ReactElement {
  const { service } = useService()
  const isPresent = service.state === 'present'
  const query = useQuery(serviceValuesQuery(service.id))
  const provided = useQuery({ ...providedVariablesQuery(service.id), enabled: isPresent }).data ?? []
  const isMember = useMayChange()
  const mayChange = isMember && isPresent
  const [task, setTask] = useState<Task>()
  const present = variablesOf(query.data?.values ?? {})
  const common = { present, onClose: () => setTask(undefined) }
  const button = (text: string, next: Task, name = '') => (
    <Button small disabled={!mayChange || !query.data} onClick={() => setTask(next)}>
      {text}
      {name && <span className="vh"> {name}</span>}
    </Button>
  )
  if (!service.has_variables) return <Empty title="This service has no variables" />
  return (
    <>
      {isPresent && <ManagedNote by={service.managed_by} />}
      <section className="card" aria-labelledby="variables">
        <header>
          <h2 id="variables">Variables</h2>
          {!isMember && <span className="small dim">Owners and members can change them.</span>}
          <span className="end row">
            {button('Paste a .env file', { is: 'paste' })}
            {button('Add a variable', { is: 'set' })}
          </span>
        </header>
        <QueryView
          query={query}
          what="the variables"
          skeleton={<SkeletonCard lines={3} />}
          isEmpty={() => present.length === 0}
          empty={
            <Empty title="No variables yet">
              Settings and keys that you add become environment variables of the program.
            </Empty>
          }
        >
          {() => (
            <table className="flat variables">
              <TableHead columns={['Name', 'Value']} />
              <tbody>
                {present.map((variable) => (
                  <Row key={variable.name} variable={variable} provided={provided}>
                    {button('Edit', { is: 'set', variable }, variable.name)}{' '}
                    {button('Remove', { is: 'remove', variable }, variable.name)}
                  </Row>
                ))}
              </tbody>
            </table>
          )}
        </QueryView>
      </section>
      {isPresent && <ProvidedCard mayChange={mayChange} />}
      {task?.is === 'set' && (
        <SetDialog variable={task.variable} provided={provided.map(({ name }) => name)} {...common} />
      )}
      {task?.is === 'paste' && <PasteDialog {...common} />}
      {task?.is === 'remove' && <RemoveDialog variable={task.variable} onClose={common.onClose} />}
    </>
  )
}
