/** The layout of settings: a list of sections, each with its own URL, and the open section. */
import { Link, type LinkProps, useLocation } from '@tanstack/react-router'
import type { ReactElement, ReactNode } from 'react'
import { useCurrentInView } from './page'
import './settings-layout.css'

export interface SettingsSection {
  label: string
  link: Pick<LinkProps, 'to' | 'params'>
}

/** `label` names the navigation, such as "Service settings"; `children` is the open section, usually an `Outlet`. */
export function SettingsLayout({
  label,
  sections,
  children,
}: {
  label: string
  sections: SettingsSection[]
  children: ReactNode
}): ReactElement {
  useLocation() // renders again when another section opens
  return (
    <div className="settings">
      <nav ref={useCurrentInView()} aria-label={label}>
        {sections.map((section) => (
          <Link
            key={section.label}
            {...section.link}
            activeOptions={{ exact: true, includeSearch: false }}
            resetScroll={false}
          >
            {section.label}
          </Link>
        ))}
      </nav>
      <div className="stack">{children}</div>
    </div>
  )
}
