/** A provider's view of one package: version states, channels, release notes and visibility. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { Package, PackageVersion } from '../../api/types'
import { Menu, type MenuItem } from '../../components/menu'
import { OwnersOnly } from '../../components/owners-only'
import { PageHead } from '../../components/page'
import { QueryView, SkeletonCard } from '../../components/states'
import { Tile } from '../../components/tile'
import { Moment } from '../../components/time'
import { count } from '../../lib/format'
import { packageQuery } from '../../lib/packages'
import { providerPackagesQuery } from '../../lib/providers'
import { OfferCard } from '../support'
import { ChannelsCard } from './components/channels-card'
import { NotesDialog, SecurityDialog, StateDialog, type VersionState } from './components/version-dialogs'
import { VisibilityCard } from './components/visibility-card'

/** The version state transitions that the portal allows. */
const next: Record<PackageVersion['state'], VersionState[]> = {
  draft: ['withdrawn'],
  checked: ['listed', 'withdrawn'],
  listed: ['deprecated', 'withdrawn'],
  deprecated: ['listed', 'withdrawn'],
  withdrawn: ['listed', 'deprecated'],
}
const verbs: Record<VersionState, string> = { listed: 'List', deprecated: 'Deprecate', withdrawn: 'Withdraw' }

type Opened = { version: PackageVersion; step: VersionState | 'notes' | 'security' }

function VersionRow({
  provider,
  name,
  version,
  installs,
  onOpen,
}: {
  provider: string
  name: string
  version: PackageVersion
  installs: number
  onOpen: (opened: Opened) => void
}): ReactElement {
  const items: MenuItem[] = [
    ...next[version.state].map((step) => ({
      label: `${verbs[step]}…`,
      danger: step === 'withdrawn',
      onSelect: () => onOpen({ version, step }),
    })),
    { label: 'Security update…', onSelect: () => onOpen({ version, step: 'security' }) },
    { label: 'Release notes…', onSelect: () => onOpen({ version, step: 'notes' }) },
  ]
  const params = { provider, package: name, version: version.version }
  return (
    <tr>
      <td>
        <Link to="/p/$provider/packages/$package/versions/$version" params={params}>
          <b>{version.version}</b>
          <span className="vh">: edit listing</span>
        </Link>{' '}
        {version.channels.map((channel) => (
          <span className="tag brand" key={channel}>
            {channel}
          </span>
        ))}
      </td>
      <td data-m="State">
        <span className={`tag${version.state === 'listed' ? '' : ' warn'}`}>{version.state}</span>{' '}
        {version.security_notice && <span className="tag">security update</span>}{' '}
        <span className="small dim break">
          {version.reason}
          {version.successor && ` Use ${version.successor}.`}
        </span>
      </td>
      <td data-l="Services" className="right num">
        {installs}
      </td>
      <td data-l="Published">
        <Moment at={version.published_at} />
      </td>
      <td className="right">
        <OwnersOnly>
          <Menu label={`Change ${version.version}`} items={items} />
        </OwnersOnly>
      </td>
    </tr>
  )
}

function Ready({ item, provider }: { item: Package; provider: string }): ReactElement {
  const reference = `${provider}/${item.name}`
  const [opened, setOpened] = useState<Opened | null>(null)
  const entry = useQuery(providerPackagesQuery(provider)).data?.find((each) => each.package.name === item.name)
  const installsOf = (version: string) => entry?.versions.find((each) => each.version === version)?.installs ?? 0
  return (
    <>
      <PageHead
        title={item.title}
        lead={
          `${count(item.versions.length, 'version')}, ${count(entry?.installs ?? 0, 'service')}. ` +
          'Running services keep their version in every state.'
        }
        tile={<Tile iconUrl={item.icon_url} />}
        crumbs={[{ label: 'Packages', link: { to: '/p/$provider/packages', params: { provider } } }]}
      />
      <section className="card" aria-labelledby="versions">
        <header>
          <h2 id="versions">Versions</h2>
          <span className="faint small">open one to edit its listing: card, form and Connect page</span>
        </header>
        <table className="flat">
          <thead>
            <tr>
              <th>Version</th>
              <th>State</th>
              <th className="right">Services</th>
              <th>Published</th>
              <th>
                <span className="vh">Actions</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {item.versions.map((version) => (
              <VersionRow
                key={version.version}
                provider={provider}
                name={item.name}
                version={version}
                installs={installsOf(version.version)}
                onOpen={setOpened}
              />
            ))}
          </tbody>
        </table>
      </section>
      <ChannelsCard item={item} reference={reference} />
      <VisibilityCard item={item} reference={reference} message={entry?.message ?? ''} />
      {item.kind === 'package' && <OfferCard item={item} provider={provider} />}
      {opened?.step === 'notes' && (
        <NotesDialog reference={reference} version={opened.version.version} onClose={() => setOpened(null)} />
      )}
      {opened?.step === 'security' && (
        <SecurityDialog reference={reference} version={opened.version} onClose={() => setOpened(null)} />
      )}
      {opened && opened.step !== 'notes' && opened.step !== 'security' && (
        <StateDialog
          reference={reference}
          version={opened.version}
          step={opened.step}
          installs={installsOf(opened.version.version)}
          onClose={() => setOpened(null)}
        />
      )}
    </>
  )
}

export function ProviderPackagePage(): ReactElement {
  const { provider, package: name } = useParams({ from: '/app/p/$provider/packages/$package' })
  const query = useQuery(packageQuery(`${provider}/${name}`))
  return (
    <QueryView
      query={query}
      what={name}
      page
      skeleton={
        <>
          <SkeletonCard lines={5} />
          <SkeletonCard lines={3} />
        </>
      }
    >
      {(item) => <Ready item={item} provider={provider} />}
    </QueryView>
  )
}
