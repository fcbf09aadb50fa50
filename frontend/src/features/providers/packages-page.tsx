/** For providers: publishing a version, and the packages with their installs and visibility. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { asProblem } from '../../api/client'
import type { ProviderPackage } from '../../api/types'
import { Button } from '../../components/button'
import { OwnersOnly } from '../../components/owners-only'
import { PageHead } from '../../components/page'
import { Empty, QueryView, SkeletonCard } from '../../components/states'
import { count } from '../../lib/format'
import { providerPackagesQuery } from '../../lib/providers'
import { useListing } from './api/listing'
import { PackageTile } from './components/package-tile'
import { UploadCard } from './components/upload-card'
import { providerTexts } from './rules/texts'

/** The package's visibility, and how to request public listing. */
function Listed({ provider, entry }: { provider: string; entry: ProviderPackage }): ReactElement {
  const ask = useListing()
  const { name, title } = entry.package
  if (entry.listing === 'public') return <span className="faint small">visible to everybody</span>
  if (entry.listing === 'requested') return <span className="faint small">{providerTexts.awaitsApproval}</span>
  return (
    <span className="row">
      {ask.error ? (
        <span className="small" role="alert">
          {asProblem(ask.error).detail}
        </span>
      ) : (
        <span className="faint small break">
          {entry.message ? providerTexts.notListed(entry.message) : 'visible to your organization'}
        </span>
      )}
      <OwnersOnly>
        <Button
          small
          busy={ask.isPending}
          aria-label={`List for everybody: ${title}`}
          onClick={() => ask.mutate({ provider, name, verb: 'share' })}
        >
          List for everybody
        </Button>
      </OwnersOnly>
    </span>
  )
}

export function PackagesPage(): ReactElement {
  const { provider } = useParams({ from: '/app/p/$provider/packages' })
  const query = useQuery(providerPackagesQuery(provider))
  const total = query.data?.reduce((sum, entry) => sum + entry.installs, 0)
  return (
    <>
      <PageHead
        title="Packages"
        lead={
          total === undefined
            ? 'Your published packages.'
            : `${count(query.data?.length ?? 0, 'package')}, ${count(total, 'install')}.`
        }
      />
      <OwnersOnly>
        <UploadCard provider={provider} />
      </OwnersOnly>
      <QueryView
        query={query}
        what="the packages"
        skeleton={<SkeletonCard lines={5} />}
        isEmpty={(list) => list.length === 0}
        empty={
          <section className="card">
            <Empty title={providerTexts.nothingPublished}>
              A package you publish appears here with its installs and its visibility.
            </Empty>
          </section>
        }
      >
        {(list) => (
          <section className="card" aria-label="Packages">
            <table className="flat">
              <thead>
                <tr>
                  <th>Package</th>
                  <th>Installs</th>
                  <th>Visibility</th>
                </tr>
              </thead>
              <tbody>
                {list.map((entry) => (
                  <tr key={entry.package.name}>
                    <td>
                      <div className="who">
                        <PackageTile provider={provider} entry={entry} />
                        <Link
                          className="break"
                          to="/p/$provider/packages/$package"
                          params={{ provider, package: entry.package.name }}
                        >
                          {entry.package.title}
                        </Link>
                      </div>
                    </td>
                    <td data-l="Installs" className="num">
                      {entry.installs}
                    </td>
                    <td>
                      <Listed provider={provider} entry={entry} />
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
        )}
      </QueryView>
    </>
  )
}
