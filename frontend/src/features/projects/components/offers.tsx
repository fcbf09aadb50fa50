/** The projects that the bindings of existing services suggest; one click makes one. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { Button } from '../../../components/button'
import { Icon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { formatList } from '../../../lib/format'
import { useMayChangeAnywhere } from '../../../lib/limit'
import { projectsQuery } from '../../../lib/projects'
import { offersQuery, useCreateProject } from '../api/projects'

const MOST_NAMED = 5

const listed = (names: string[]) =>
  formatList(
    names.length > MOST_NAMED ? [...names.slice(0, MOST_NAMED - 1), `${names.length - MOST_NAMED + 1} more`] : names,
  )

/** `name`, or with the first number that makes it free. */
function freeName(name: string, taken: string[]): string {
  let free = name
  for (let n = 2; taken.includes(free); n += 1) free = `${name.slice(0, 26)}-${n}`
  return free
}

export function Offers({ org, most }: { org: string; most?: number }): ReactElement | null {
  const mayChange = useMayChangeAnywhere()
  const offers = useQuery({ ...offersQuery(org), enabled: mayChange }).data?.results ?? []
  const taken = useQuery(projectsQuery(org)).data?.map((one) => one.name)
  const create = useCreateProject()
  if (offers.length === 0 || !taken) return null
  return (
    <section className="card" aria-labelledby="offers-head">
      <header>
        <h2 id="offers-head">Services that belong together</h2>
        <span className="faint small">Making them a project changes none of them.</span>
      </header>
      {offers.slice(0, most).map(({ cluster, namespace, services, ...offer }) => {
        const name = freeName(offer.name, taken)
        const isChosen = create.variables?.cluster === cluster.id && create.variables.namespace === namespace
        return (
          <div className="act" key={`${cluster.id}/${namespace}`}>
            <Icon name="link" />
            <div className="break">
              <b>{listed(services)}</b>
              <p className="small">
                In {namespace} on {cluster.name}
              </p>
            </div>
            <div className="fix">
              <Button
                small
                busy={create.isPending && isChosen}
                disabled={create.isPending}
                onClick={() => create.mutate({ name, cluster: cluster.id, namespace })}
              >
                Create project {name}
              </Button>
            </div>
          </div>
        )
      })}
      {create.error ? <ProblemPanel problem={create.error} alert /> : null}
    </section>
  )
}
