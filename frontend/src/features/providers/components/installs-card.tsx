/** All installs of a provider's packages, without customer names or values. */
import { queryOptions, useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { api, apiUrl } from '../../../api/client'
import { Empty, QueryView, Skeleton } from '../../../components/states'
import { TimeAgo } from '../../../components/time'
import { Verdict, verdictLabels } from '../../../components/verdict'

const installsQuery = (provider: string, affected: boolean) =>
  queryOptions({
    queryKey: ['provider', provider, 'installs', affected],
    queryFn: ({ signal }) =>
      api.get('/providers/{slug}/installs/', {
        path: { slug: provider },
        query: { limit: 100, affected: affected || undefined },
        signal,
      }),
  })

export function InstallsCard({ provider }: { provider: string }): ReactElement {
  const [affected, setAffected] = useState(false)
  const query = useQuery(installsQuery(provider, affected))
  return (
    <section className="card" aria-labelledby="installs">
      <header>
        <h2 id="installs">All installs</h2>
        <span className="end row">
          <label className="row small">
            <input type="checkbox" checked={affected} onChange={(event) => setAffected(event.target.checked)} />
            Only withdrawn versions
          </label>
          <a
            className="btn sm"
            href={apiUrl('/providers/{slug}/installs/export/', { path: { slug: provider } })}
            download
          >
            Export as CSV
          </a>
        </span>
      </header>
      <QueryView
        query={query}
        what="the installs"
        skeleton={<Skeleton height="6rem" />}
        isEmpty={(page) => page.results.length === 0}
        empty={
          <Empty title={affected ? 'No installs of withdrawn versions' : 'No installs yet'}>
            You see organization, version and health, but no names, values or logs.
          </Empty>
        }
      >
        {(page) => (
          <>
            <table className="flat">
              <thead>
                <tr>
                  <th>Organization</th>
                  <th>Package</th>
                  <th>Health</th>
                  <th>Cloud</th>
                  <th>Installed</th>
                </tr>
              </thead>
              <tbody>
                {page.results.map((row, place) => (
                  <tr key={place}>
                    <td>{row.organization_name}</td>
                    <td data-l="Package">
                      {row.package} {row.version}
                      {row.version_state === 'withdrawn' && <span className="tag"> withdrawn</span>}
                    </td>
                    <td data-l="Health">
                      <Verdict verdict={row.verdict}>{verdictLabels[row.verdict]}</Verdict>
                      {row.cause && <div className="small dim">{row.cause}</div>}
                    </td>
                    <td data-l="Cloud">
                      {row.is_simulated ? <span className="tag">simulated</span> : row.cloud || 'unknown'}
                    </td>
                    <td data-l="Installed">
                      <TimeAgo at={row.installed_at} />
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
            {page.results.some((row) => row.is_simulated) && (
              <p className="pad dim small">Simulated installs of other organizations do not count for a version.</p>
            )}
            {page.next && <p className="pad dim small">These are the newest 100. The export has all of them.</p>}
          </>
        )}
      </QueryView>
    </section>
  )
}
