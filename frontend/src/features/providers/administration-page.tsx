/** For portal administrators: requests to list a package for everybody, and verified providers. */

import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { Listing } from '../../api/types'
import { Button } from '../../components/button'
import { ConfirmDialog } from '../../components/dialog'
import { Field } from '../../components/field'
import { PageHead } from '../../components/page'
import { ProblemPanel } from '../../components/problem-panel'
import { Empty, QueryView, SkeletonCard } from '../../components/states'
import { toast } from '../../components/toasts'
import { referenceOf } from '../../lib/packages'
import { useOrg } from '../../lib/session'
import { requestsQuery, useListing } from './api/listing'
import { PublishersCard } from './components/publishers-card'
import { providerTexts } from './rules/texts'

export function PortalProvidersPage(): ReactElement {
  const org = useOrg()
  const requests = useQuery(requestsQuery)
  const decide = useListing()
  const [declined, setDeclined] = useState<Listing | null>(null)
  const [message, setMessage] = useState('')
  const approve = ({ provider, name, title }: Listing) =>
    decide.mutate(
      { provider: provider.slug, name, verb: 'approve' },
      { onSuccess: () => toast(`Everybody can see ${title} in the catalogue.`) },
    )
  const decline = ({ provider, name, title }: Listing) =>
    decide.mutate(
      { provider: provider.slug, name, verb: 'decline', message: message.trim() },
      {
        onSuccess: () => {
          setDeclined(null)
          toast(`${title} is not listed for everybody.`)
        },
      },
    )
  return (
    <>
      <PageHead
        title="Providers"
        lead="Review the packages that providers want listed for everybody. A listing also covers later versions."
      />
      {decide.error && !declined ? <ProblemPanel problem={decide.error} alert /> : null}
      <QueryView
        query={requests}
        what="the packages"
        skeleton={<SkeletonCard lines={3} />}
        isEmpty={(list) => list.length === 0}
        empty={
          <section className="card">
            <Empty title={providerTexts.nothingToApprove}>
              A package appears here when its provider asks for it to be listed for everybody.
            </Empty>
          </section>
        }
      >
        {(list) => (
          <section className="card" aria-label="Listing requests">
            <table className="flat">
              <thead>
                <tr>
                  <th>Package</th>
                  <th>Version</th>
                  <th>Provider</th>
                  <th>
                    <span className="vh">Decision</span>
                  </th>
                </tr>
              </thead>
              <tbody>
                {list.map((entry) => (
                  <tr key={`${entry.provider.slug}/${entry.name}`}>
                    <td>
                      {org ? (
                        <Link to="/o/$org/catalogue/$package" params={{ org, package: referenceOf(entry) }}>
                          <b>{entry.title}</b>
                        </Link>
                      ) : (
                        <b>{entry.title}</b>
                      )}{' '}
                      <span className="faint small">{referenceOf(entry)}</span>
                      <div className="small dim">{entry.summary}</div>
                    </td>
                    <td data-l="Version">{entry.version}</td>
                    <td data-l="Provider">
                      {entry.provider.name} ({entry.organization})
                    </td>
                    <td className="right">
                      <span className="row end-row">
                        <Button
                          small
                          disabled={decide.isPending}
                          aria-label={`List ${entry.title}`}
                          onClick={() => approve(entry)}
                        >
                          List
                        </Button>
                        <Button
                          small
                          disabled={decide.isPending}
                          aria-label={`Decline ${entry.title}`}
                          onClick={() => {
                            setMessage('')
                            setDeclined(entry)
                          }}
                        >
                          Decline
                        </Button>
                      </span>
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
        )}
      </QueryView>
      <PublishersCard />
      {declined && (
        <ConfirmDialog
          title={`Decline ${declined.title}`}
          opened
          onClose={() => setDeclined(null)}
          verb="Decline"
          busy={decide.isPending}
          problem={decide.error}
          onConfirm={() => decline(declined)}
        >
          <Field
            label="Message to the provider"
            value={message}
            maxLength={500}
            help="What to change before the next request."
            onChange={(event) => setMessage(event.target.value)}
          />
        </ConfirmDialog>
      )}
    </>
  )
}
