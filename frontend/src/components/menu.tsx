/** A menu of actions behind a button. */
import { Menu as MantineMenu } from '@mantine/core'
import '@mantine/core/styles/UnstyledButton.layer.css'
import '@mantine/core/styles/Popover.css'
import '@mantine/core/styles/Menu.css'
import { Link, type LinkProps } from '@tanstack/react-router'
import { Fragment, type MouseEvent, type ReactElement, type ReactNode } from 'react'
import { rememberMenu } from '../lib/restore-focus'
import { Icon, type IconName } from './icon'

export interface MenuItem {
  label: string
  icon?: IconName
  danger?: boolean
  /** Why the item is disabled; shown under the label. */
  disabled?: string
  selected?: boolean
  /** The heading above this item and the next ones of the same group. */
  group?: string
  /** An item opens a page of the app (`link`), opens a URL in a new tab (`href`), or acts (`onSelect`). */
  link?: Pick<LinkProps, 'to' | 'params' | 'search'>
  href?: string
  onSelect?: () => void
}

function Item({ item }: { item: MenuItem }): ReactElement {
  const { link, href, disabled } = item
  const shared = {
    leftSection: item.icon ? <Icon name={item.icon} /> : undefined,
    rightSection: item.selected ? <Icon name="check" label="Selected" /> : undefined,
    className: item.danger ? 'danger-text' : undefined,
    onClick: (event: MouseEvent<HTMLElement>) => {
      rememberMenu(event.currentTarget)
      item.onSelect?.()
    },
    children: (
      <>
        {item.label}
        {disabled && <span className="tiny faint block-line">{disabled}</span>}
      </>
    ),
  }
  if (link && !disabled) return <MantineMenu.Item {...shared} renderRoot={(props) => <Link {...props} {...link} />} />
  if (href) return <MantineMenu.Item {...shared} component="a" href={href} target="_blank" rel="noopener" />
  return <MantineMenu.Item {...shared} disabled={Boolean(disabled)} />
}

/** `children` is the trigger; defaults to a three-dot button labelled `label`. */
export function Menu({
  label,
  items,
  children,
  onOpen,
}: {
  label: string
  items: MenuItem[]
  children?: ReactNode
  onOpen?: () => void
}): ReactElement {
  return (
    <MantineMenu position="bottom-end" withinPortal shadow="md" width={240} onOpen={onOpen}>
      <MantineMenu.Target>
        {children ?? (
          <button type="button" className="icon-btn" aria-label={label}>
            <Icon name="dots" />
          </button>
        )}
      </MantineMenu.Target>
      <MantineMenu.Dropdown aria-label={label}>
        {items.map((item, i) => {
          const startsGroup = item.group !== items[i - 1]?.group
          return (
            <Fragment key={i}>
              {startsGroup && i > 0 && <MantineMenu.Divider />}
              {startsGroup && item.group && <MantineMenu.Label>{item.group}</MantineMenu.Label>}
              <Item item={item} />
            </Fragment>
          )
        })}
      </MantineMenu.Dropdown>
    </MantineMenu>
  )
}
