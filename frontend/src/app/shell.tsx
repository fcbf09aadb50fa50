/** The app shell: sidebar on desktop, bottom bar on mobile, and the top bar. */

import { Outlet, useLocation, useParams, useRouterState } from '@tanstack/react-router'
import { lazy, type ReactElement, Suspense, useEffect, useState } from 'react'
import { ConnectionLost } from '../components/connection-lost'
import { Crumbs } from '../components/crumbs'
import { Icon } from '../components/icon'
import { useFillTimeZone } from '../lib/account'
import { useFollowOrganization } from '../lib/follow-organization'
import { useLimit, worksWithLimit } from '../lib/limit'
import { pendingInstall } from '../lib/pending-install'
import { rememberOrg, useMe, useOrg } from '../lib/session'
import { BottomBar } from './bottom-bar'
import { useFocusInView } from './focus-in-view'
import { paletteKey, useKeys } from './keys'
import { NewMenu } from './new-menu'
import { RunningOperations } from './running-operations'
import { SideBar } from './side-bar'
import { useContexts } from './use-contexts'

const CommandPalette = lazy(() => import('./command-palette'))
const RequirementPage = lazy(() => import('../features/auth/requirement-page'))
const PendingInstallNote = lazy(() => import('./pending-install-note'))
const LimitedPage = lazy(() => import('./limited-page'))
const KeyList = lazy(() => import('./key-list'))

export function Shell(): ReactElement {
  const org = useOrg()
  const needs = useMe().organizations.find(({ slug }) => slug === org)?.needs
  const isOrgPage = useParams({ strict: false, select: (params) => 'org' in params })
  const limit = useLimit()
  const isClosed = useLocation({ select: ({ pathname }) => !worksWithLimit(pathname) })
  const isNavigating = useRouterState({ select: ({ status }) => status === 'pending' })
  const inOrganization = useContexts().current?.kind === 'Organization' && !needs
  const [open, setOpen] = useState<'palette' | 'keys' | null>(null)
  const line = useFollowOrganization(needs ? '' : org)
  useEffect(() => rememberOrg(org), [org])
  useFocusInView()
  useFillTimeZone()
  useKeys(org, { palette: () => setOpen('palette'), keys: () => setOpen('keys') })
  return (
    <>
      <a className="skip" href="#main">
        Skip to content
      </a>
      <div className="shell">
        <SideBar onKeys={() => setOpen('keys')} />
        <header className="top">
          <Crumbs />
          {inOrganization && <RunningOperations org={org} />}
          <button
            type="button"
            className="find"
            aria-keyshortcuts="Control+K Meta+K"
            onClick={() => setOpen('palette')}
          >
            <Icon name="search" />
            <span className="lbl">Search</span>
            <kbd>{paletteKey()}</kbd>
          </button>
          {inOrganization && <NewMenu className="btn new" />}
        </header>
        <main className="main" id="main" aria-busy={isNavigating}>
          {org && pendingInstall.get(org) && (
            <Suspense>
              <PendingInstallNote key={org} org={org} />
            </Suspense>
          )}
          {line === 'lost' && <ConnectionLost />}
          {needs && isOrgPage ? (
            <Suspense>
              <RequirementPage org={org} needs={needs} />
            </Suspense>
          ) : limit && isClosed ? (
            <Suspense>
              <LimitedPage org={org} limit={limit} />
            </Suspense>
          ) : (
            <Outlet />
          )}
        </main>
      </div>
      <BottomBar />
      <Suspense>
        {open === 'palette' && <CommandPalette org={org} onClose={() => setOpen(null)} />}
        {open === 'keys' && <KeyList onClose={() => setOpen(null)} />}
      </Suspense>
    </>
  )
}
