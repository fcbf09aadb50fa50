/** The pages around the sections of an organization's settings and of the user's account. */
import { Outlet, useMatchRoute } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Crumb } from '../components/crumbs'
import { PageHead } from '../components/page'
import { SettingsLayout, type SettingsSection } from '../components/settings-layout'
import { useMe, useOrg } from '../lib/session'
import { accountSections, settingsSections } from './places'

function Sections({ title, lead, sections }: { title: string; lead: string; sections: SettingsSection[] }) {
  const matchRoute = useMatchRoute()
  const open = sections.find(({ link }) => matchRoute({ to: link.to }))
  const crumbs: Crumb[] = [{ label: title, link: sections[0]?.link }]
  return (
    <>
      <PageHead title={title} tab={open?.label} crumbs={crumbs} lead={lead} />
      <SettingsLayout label={title} sections={sections}>
        <Outlet />
      </SettingsLayout>
    </>
  )
}

export function OrganizationSettings(): ReactElement {
  const org = useOrg()
  const own = useMe().organizations.find((each) => each.slug === org)
  return <Sections title="Settings" lead={own ? `${own.name} · ${own.role}` : org} sections={settingsSections(org)} />
}

export function AccountSettings(): ReactElement {
  return <Sections title="Account" lead={useMe().email} sections={accountSections} />
}
