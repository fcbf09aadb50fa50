/** A box of the graph: one service, or a stack with its members. Its text says all that the lines show. */
import { useQueries } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { createContext, type ReactElement, useContext, useState } from 'react'
import { Button } from '../../../components/button'
import { Icon } from '../../../components/icon'
import { Menu, type MenuItem } from '../../../components/menu'
import { SimulatedUrl } from '../../../components/needs-real-cluster'
import { pageItems } from '../../../components/open-button'
import { Tile } from '../../../components/tile'
import { TextWithTimes } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { formatList } from '../../../lib/format'
import { isActive, operationLabel } from '../../../lib/operations'
import { pagesQuery } from '../../../lib/service-pages'
import { useOrg } from '../../../lib/session'
import type { Box, Placed } from '../rules/graph'
import { OutsideLink } from './outside-link'

/** The names of all services of the environment, by ID. */
export type Names = Map<string, string>

/** Whether the environment is on a practice cluster. */
export const IsPractice = createContext(false)

function ServiceFacts({ service, names }: { service: Placed; names: Names }): ReactElement {
  const org = useOrg()
  const isPractice = useContext(IsPractice)
  const { operation, verdict } = service
  const isRunning = isActive(operation)
  return (
    <div className="graph-service stack">
      <div className="who">
        <Tile iconUrl={service.package.icon_url} />
        <span>
          <Link to="/o/$org/services/$id" params={{ org, id: service.id }}>
            {service.name}
          </Link>
          <small>
            {service.package.title} {service.commit && <code>{service.commit.slice(0, 7)}</code>}
          </small>
        </span>
      </div>
      <p className="row">
        <Verdict verdict={verdict} />
        {operation && (isRunning || operation.state === 'failed') && (
          <Link className="small" to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
            {operationLabel(operation)} {isRunning ? 'in progress' : 'failed'}
          </Link>
        )}
      </p>
      {(verdict === 'failed' || verdict === 'degraded') && (
        <p className="small dim graph-reason">
          <TextWithTimes text={service.reason} />
        </p>
      )}
      {service.url && <p>{isPractice ? <SimulatedUrl url={service.url} /> : <OutsideLink href={service.url} />}</p>}
      {service.bound_to.length > 0 && (
        <p className="small dim">Uses {formatList(service.bound_to.flatMap((id) => names.get(id) ?? []))}</p>
      )}
      {service.is_outside && (
        <p>
          <span className="tag">in another namespace: {service.namespace}</span>
        </p>
      )}
    </div>
  )
}

/** The web pages of a stack's members, asked for once the menu opens. */
function OpenStack({ name, services }: { name: string; services: Placed[] }): ReactElement {
  const [enabled, setEnabled] = useState(false)
  const answers = useQueries({ queries: services.map(({ id }) => ({ ...pagesQuery(id), enabled })) })
  const items = answers.flatMap(({ data, isError }, i): MenuItem[] => {
    const group = services[i]?.name
    if (isError) return [{ group, label: 'Web UIs', disabled: 'They could not be loaded' }]
    return data ? pageItems(data).map((item) => ({ ...item, group })) : []
  })
  const none = { label: 'Web UIs', disabled: answers.some((one) => one.isPending) ? 'Loading' : 'It has none' }
  return (
    <Menu label={`Open ${name}`} items={items.length > 0 ? items : [none]} onOpen={() => setEnabled(true)}>
      <Button small aria-label={`Open ${name}`}>
        Open <Icon name="down" />
      </Button>
    </Menu>
  )
}

export function GraphBox({
  box: { id, stack, services },
  names,
  onLit,
}: {
  box: Box
  names: Names
  /** Called with its ID while the pointer or the focus is on it. */
  onLit?: (id: string | null) => void
}): ReactElement {
  const org = useOrg()
  const [on, off] = [() => onLit?.(id), () => onLit?.(null)]
  return (
    <li
      className={`graph-box${services.every((one) => one.is_outside) ? ' outside' : ''}`}
      data-box={id}
      onPointerEnter={on}
      onPointerLeave={off}
      onFocus={on}
      onBlur={off}
    >
      {stack ? (
        <>
          <header className="row apart">
            <span>
              <Link to="/o/$org/stacks/$id" params={{ org, id }}>
                <b>{stack.name}</b>
              </Link>{' '}
              <span className="tag">stack</span>
            </span>
            <OpenStack name={stack.name} services={services} />
          </header>
          <ul aria-label={`Members of ${stack.name}`}>
            {services.map((one) => (
              <li key={one.id}>
                <ServiceFacts service={one} names={names} />
              </li>
            ))}
          </ul>
        </>
      ) : (
        services.map((one) => <ServiceFacts key={one.id} service={one} names={names} />)
      )}
    </li>
  )
}
