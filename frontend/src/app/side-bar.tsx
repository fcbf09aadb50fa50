/** The side bar: the context switcher, the places of the current context, Docs and the user's menu. */

import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Fragment, type ReactElement, type ReactNode } from 'react'
import { Icon, Logo } from '../components/icon'
import { Menu } from '../components/menu'
import { overviewQuery } from '../features/home/api/overview'
import { count } from '../lib/format'
import { useLimit } from '../lib/limit'
import { useMe, useOrg, useRole } from '../lib/session'
import { PlaceLink } from './place-link'
import { SideProjects } from './side-projects'
import { useContexts } from './use-contexts'
import { useSwitcherItems, useUserItems } from './use-menus'

function Avatar({ name }: { name: string }): ReactElement {
  const initials = name
    .split(/[\s@._-]+/)
    .filter(Boolean)
    .slice(0, 2)
    .map((part) => part[0]?.toUpperCase())
  return (
    <span className="ava" aria-hidden="true">
      {initials.join('') || '?'}
    </span>
  )
}

function Count({ n, hot, title }: { n: number; hot?: boolean; title?: string }): ReactNode {
  return (
    n > 0 && (
      <span className={`count${hot ? ' hot' : ''}`} title={title}>
        {n}
      </span>
    )
  )
}

/** The counts beside an organization's places, by label. */
function useCounts(org: string): Record<string, ReactNode> {
  const limit = useLimit()
  const { data } = useQuery({ ...overviewQuery(org), enabled: org !== '' && !limit })
  if (!data) return {}
  const attention = data.needs_attention.length
  const { critical, warning } = data.open_alerts ?? { critical: 0, warning: 0 }
  const waiting = data.waiting?.length ?? 0
  const inbox = `${critical} critical, ${warning} warning, ${waiting} waiting for a decision`
  return {
    Home: <Count n={attention} hot title={`${attention} need attention`} />,
    Services: <Count n={Object.values(data.counts).reduce((sum, n) => sum + n, 0)} />,
    Inbox: <Count n={critical + warning + waiting} hot={critical > 0} title={inbox} />,
  }
}

export function SideBar({ onKeys }: { onKeys: () => void }): ReactElement {
  const me = useMe()
  const role = useRole()
  const { current } = useContexts()
  const counts = useCounts(useOrg())
  const name = current?.name ?? 'No organization'
  const invitations = me.invitations ?? 0
  return (
    <nav className="side" aria-label="Main">
      <Link className="logo" to="/">
        <Logo />
        <span className="lbl">Anywhere</span>
      </Link>
      <Menu label="Switch context" items={useSwitcherItems()}>
        <button type="button" className="org">
          <Avatar name={name} />
          <span className="vh">Switch context:</span>{' '}
          <span className="lbl grow">
            <small className="block-line faint">{current?.kind}</small> <b className="block-line clip">{name}</b>
          </span>
          <Count n={invitations} hot title={`${count(invitations, 'invitation')} for you`} />
          <Icon name="down" />
        </button>
      </Menu>
      {current?.places.map((place) => (
        <Fragment key={place.label}>
          <PlaceLink place={place}>{counts[place.label]}</PlaceLink>
          {place.label === 'Projects' && <SideProjects />}
        </Fragment>
      ))}
      <div className="foot">
        {current?.foot.map((place) => (
          <PlaceLink key={place.label} place={place} />
        ))}
        <a className="nav" title="Docs" href="/docs/" target="_blank" rel="noopener">
          <Icon name="help" />
          <span className="lbl">Docs</span>
        </a>
      </div>
      <Menu
        label="You"
        items={[{ label: 'Keyboard shortcuts', icon: 'terminal', onSelect: onKeys }, ...useUserItems()]}
      >
        <button type="button" className="me">
          <Avatar name={me.name || me.email} />
          <span className="vh">You:</span>{' '}
          <span className="lbl clip">
            {me.name || me.email}
            {role ? `, ${role}` : ''}
          </span>
        </button>
      </Menu>
    </nav>
  )
}
