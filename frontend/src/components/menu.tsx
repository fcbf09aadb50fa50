/** A menu of actions behind a button. */
import { Menu as MantineMenu } from '@mantine/core'
import '@mantine/core/styles/UnstyledButton.layer.css'
import '@mantine/core/styles/Popover.css'
import '@mantine/core/styles/Menu.css'
import type { ReactElement, ReactNode } from 'react'
import { rememberMenu } from '../lib/restore-focus'
import { Icon, type IconName } from './icon'

export interface MenuItem {
  label: string
  icon?: IconName
  danger?: boolean
  /** Why the item is disabled; shown under the label. */
  disabled?: string
  selected?: boolean
  onSelect: () => void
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
        {items.map((item) => (
          <MantineMenu.Item
            key={item.label}
            disabled={Boolean(item.disabled)}
            leftSection={item.icon ? <Icon name={item.icon} /> : undefined}
            rightSection={item.selected ? <Icon name="check" label="Selected" /> : undefined}
            className={item.danger ? 'danger-text' : undefined}
            onClick={(event) => {
              rememberMenu(event.currentTarget)
              item.onSelect()
            }}
          >
            {item.label}
            {item.disabled && <span className="tiny faint block-line">{item.disabled}</span>}
          </MantineMenu.Item>
        ))}
      </MantineMenu.Dropdown>
    </MantineMenu>
  )
}
