/** Says which environment or cluster a package is being chosen for. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { environmentLabel, environmentQuery } from '../../../lib/projects'
import type { CatalogueSearch } from '../rules/search'

export function DestinationNote({ org, search }: { org: string; search: CatalogueSearch }): ReactNode {
  const { cluster, environment: id, bind: _, ...rest } = search
  const environment = useQuery({ ...environmentQuery(id ?? ''), enabled: id !== undefined }).data
  if (!id && !cluster) return null
  const name = environment ? environmentLabel(environment) : 'the chosen environment'
  return (
    <p className="note">
      <span className="grow break">
        The package will be installed {id ? 'in' : 'on'} <b>{id ? name : cluster}</b>.
      </span>{' '}
      <Link className="small" to="/o/$org/catalogue" params={{ org }} search={rest}>
        {id ? 'Install elsewhere' : 'Any cluster'}
      </Link>
    </p>
  )
}
