/** The navigation of a phone: the most used places, New, and everything else under More. */
import type { ReactElement } from 'react'
import { Icon } from '../components/icon'
import { Menu, type MenuItem } from '../components/menu'
import { NewMenu } from './new-menu'
import { PlaceLink } from './place-link'
import { useContexts } from './use-contexts'
import { useSwitcherItems, useUserItems } from './use-menus'

export function BottomBar(): ReactElement {
  const { current } = useContexts()
  const places = current ? [...current.places, ...current.foot] : []
  const shown = places.filter(({ label }) => current?.onPhone.includes(label))
  const more: MenuItem[] = [
    ...places.filter((place) => !shown.includes(place)),
    { label: 'Docs', icon: 'help', href: '/docs/' },
    ...useUserItems().map((item) => ({ ...item, group: 'You' })),
    ...useSwitcherItems(),
  ]
  return (
    <nav className="bottom" aria-label="Main, bottom bar">
      {shown.map((place) => (
        <PlaceLink key={place.label} place={place} />
      ))}
      {current?.kind === 'Organization' && <NewMenu />}
      <Menu label="More" items={more}>
        <button type="button">
          <Icon name="dots" />
          More
        </button>
      </Menu>
    </nav>
  )
}
