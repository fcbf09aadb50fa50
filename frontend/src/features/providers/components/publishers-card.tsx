/** For portal administrators: which providers are verified. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { Badges } from '../../../components/badges'
import { Button } from '../../../components/button'
import { ProblemPanel } from '../../../components/problem-panel'
import { SearchField } from '../../../components/search-field'
import { Empty, QueryView, SkeletonCard } from '../../../components/states'
import { publishersQuery, useVerification } from '../api/listing'

export function PublishersCard(): ReactElement {
  const [text, setText] = useState('')
  const publishers = useQuery(publishersQuery(text))
  const verify = useVerification()
  return (
    <section className="card" aria-labelledby="publishers">
      <header>
        <h2 id="publishers">All providers</h2>
        <SearchField label="Find a provider" placeholder="Name" value={text} onChange={setText} />
      </header>
      {verify.error ? <ProblemPanel problem={verify.error} alert /> : null}
      <QueryView
        query={publishers}
        what="the providers"
        skeleton={<SkeletonCard lines={3} />}
        isEmpty={(page) => page.results.length === 0}
        empty={<Empty title="No provider has this name">Try a shorter part of it.</Empty>}
      >
        {(page) => (
          <table className="flat">
            {page.next && <caption className="small dim">The first {page.results.length}; search for others.</caption>}
            <thead>
              <tr>
                <th>Provider</th>
                <th>Organization</th>
                <th>
                  <span className="vh">Verification</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {page.results.map(({ slug, name, organization, verified }) => {
                const verb = verified ? 'Remove verification' : 'Verify'
                return (
                  <tr key={slug}>
                    <td>
                      <b>{name}</b> <span className="faint small">{slug}</span>{' '}
                      <Badges of={verified ? ['verified'] : []} />
                    </td>
                    <td data-l="Organization">{organization}</td>
                    <td className="right">
                      <Button
                        small
                        aria-label={`${verb}: ${name}`}
                        onClick={() => verify.mutate({ slug, verified: !verified })}
                      >
                        {verb}
                      </Button>
                    </td>
                  </tr>
                )
              })}
            </tbody>
          </table>
        )}
      </QueryView>
    </section>
  )
}
