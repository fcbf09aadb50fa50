/** Opens a service's web page in a new tab; a menu if there are several or something prevents opening. */
import type { ReactElement } from 'react'
import type { ServicePages } from '../api/types'
import { Button } from './button'
import { Icon } from './icon'
import { Menu, type MenuItem } from './menu'

/** The pages as menu items. */
export const pageItems = (pages: ServicePages): MenuItem[] =>
  pages.results.map((page) => ({
    label: page.title,
    icon: 'external',
    disabled: pages.refusal || undefined,
    onSelect: () => void window.open(page.open_path, '_blank', 'noopener'),
  }))

export function OpenButton({ pages }: { pages: ServicePages }): ReactElement | null {
  const [first, ...others] = pages.results
  if (!first) return null
  if (others.length === 0 && !pages.refusal)
    return (
      <a className="btn main-act" href={first.open_path} target="_blank" rel="noopener" title={`Open ${first.title}`}>
        <Icon name="external" />
        Open
      </a>
    )
  return (
    <Menu label="Open a web UI" items={pageItems(pages)}>
      <Button variant={pages.refusal ? 'plain' : 'main'}>
        <Icon name="external" />
        Open <Icon name="down" />
      </Button>
    </Menu>
  )
}
