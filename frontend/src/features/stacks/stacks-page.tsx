/** The stacks of an organization, with their health. */
import { useInfiniteQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Stack } from '../../api/types'
import { ButtonLink } from '../../components/button'
import { ServiceViews } from '../../components/service-views'
import { Empty, QueryView, ShowMore } from '../../components/states'
import { Tile } from '../../components/tile'
import { TextWithTimes } from '../../components/time'
import { Verdict } from '../../components/verdict'
import { useOrg } from '../../lib/session'
import { stacksQuery } from './api/list-stacks'
import { healthView } from './rules/stack'

function Row({ org, stack }: { org: string; stack: Stack }): ReactElement {
  const health = healthView(stack)
  return (
    <tr>
      <td>
        <div className="who">
          <Tile iconUrl={stack.package.icon_url} />
          <span>
            <Link className="break" to="/o/$org/stacks/$id" params={{ org, id: stack.id }}>
              {stack.name}
            </Link>
            <small>{stack.package.title}</small>
          </span>
        </div>
      </td>
      <td>
        <Verdict verdict={health.verdict} />
        <div className="small dim">
          <TextWithTimes text={health.text} />
        </div>
      </td>
      <td data-l="Cluster">{stack.cluster.name}</td>
    </tr>
  )
}

export function StacksPage(): ReactElement {
  const org = useOrg()
  const query = useInfiniteQuery(stacksQuery(org))
  return (
    <>
      <ServiceViews org={org} tab="Stacks" lead="Services that were installed together and are bound to each other." />
      <QueryView
        query={query}
        what="the stacks"
        isEmpty={({ pages }) => !pages[0]?.results.length}
        empty={
          <section className="card">
            <Empty
              title="No stacks yet"
              action={
                <ButtonLink to="/o/$org/catalogue" params={{ org }} search={{ q: 'stack' }}>
                  Find one in the catalogue
                </ButtonLink>
              }
            >
              A stack installs several services in one step.
            </Empty>
          </section>
        }
      >
        {({ pages }) => (
          <section className="card" aria-label="Stacks">
            <table className="flat tight">
              <thead>
                <tr>
                  <th>Stack</th>
                  <th>Health</th>
                  <th>Cluster</th>
                </tr>
              </thead>
              <tbody>
                {pages
                  .flatMap((page) => page.results)
                  .map((stack) => (
                    <Row key={stack.id} org={org} stack={stack} />
                  ))}
              </tbody>
            </table>
            <ShowMore query={query} />
          </section>
        )}
      </QueryView>
    </>
  )
}
