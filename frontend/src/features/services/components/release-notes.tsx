/** The release notes of the versions that an upgrade spans. */
import { queryOptions, useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { api } from '../../../api/client'
import { packageAddress } from '../../../lib/packages'

const notesQuery = (name: string, after: string, until: string) =>
  queryOptions({
    queryKey: ['packages', 'notes', name, after, until],
    queryFn: async ({ signal }) => {
      const { route, path } = packageAddress(name)
      return (await api.get(`${route}release-notes/`, { path, query: { after, until }, signal })).results
    },
    staleTime: 60_000,
  })

/** Renders nothing if there are no notes; it never blocks an upgrade. */
export function ReleaseNotesPanel({
  name,
  after,
  until,
}: {
  name: string
  after: string
  until: string
}): ReactElement | null {
  const { data } = useQuery(notesQuery(name, after, until))
  const written = data?.filter((each) => each.notes) ?? []
  if (written.length === 0) return null
  return (
    <section aria-label="Release notes" className="stack">
      <h3>What changes with {until}</h3>
      {written.map((each) => (
        <div key={each.version}>
          <b>{each.version}</b>
          {/* biome-ignore lint/security/noDangerouslySetInnerHtml: sanitized by the server, like READMEs */}
          <div className="prose small" dangerouslySetInnerHTML={{ __html: each.notes_html }} />
        </div>
      ))}
    </section>
  )
}
