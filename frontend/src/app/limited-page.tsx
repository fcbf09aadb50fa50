/** In place of a page that a limited member cannot use. Home leads to their environment. */
import { Navigate, useLocation } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { ButtonLink } from '../components/button'
import { PageHead } from '../components/page'
import { type Limit, limitLabel } from '../lib/limit'
import { limitedHome } from './places'

export default function LimitedPage({ org, limit }: { org: string; limit: Limit }): ReactElement {
  const isHome = useLocation({ select: ({ pathname }) => /^\/o\/[^/]+(\/projects)?\/?$/.test(pathname) })
  const home = limitedHome(org, limit)
  if (isHome) return <Navigate {...(home as Parameters<typeof Navigate>[0])} replace />
  return (
    <PageHead
      title={`You are limited to ${limitLabel(limit)}`}
      lead="This page is outside your access. An owner of the organization can remove the limit."
      acts={
        <ButtonLink variant="main" {...home}>
          Open your services
        </ButtonLink>
      }
    />
  )
}
