/** A multi-select filter: a button that shows the selection, and a menu of options. */
import { Menu as MantineMenu } from '@mantine/core'
import '@mantine/core/styles/UnstyledButton.layer.css'
import '@mantine/core/styles/Popover.css'
import '@mantine/core/styles/Menu.css'
import type { ReactElement, ReactNode } from 'react'
import { Icon } from './icon'

export interface FilterOption {
  value: string
  label: string
  /** The number of matching items. */
  count?: number
  shape?: ReactNode
}

/** "Cluster", "Cluster: prod-eu", "Cluster: prod-eu and 2 more". */
export function filterText(label: string, options: Pick<FilterOption, 'value' | 'label'>[], chosen: string[]): string {
  const [first, ...others] = chosen
  if (first === undefined) return label
  const name = options.find((option) => option.value === first)?.label ?? first
  return `${label}: ${name}${others.length > 0 ? ` and ${others.length} more` : ''}`
}

export function FilterMenu({
  label,
  options,
  none = 'No options',
  chosen,
  onChange,
}: {
  label: string
  options: FilterOption[]
  /** The text shown when there are no options. */
  none?: string
  chosen: string[]
  onChange: (chosen: string[]) => void
}): ReactElement {
  const toggle = (value: string) =>
    onChange(chosen.includes(value) ? chosen.filter((each) => each !== value) : [...chosen, value])
  // A selected value can be deselected even if it is no longer among the options.
  const gone = chosen
    .filter((value) => !options.some((option) => option.value === value))
    .map((value): FilterOption => ({ value, label: value, count: 0 }))
  return (
    <MantineMenu position="bottom-start" withinPortal shadow="md">
      <MantineMenu.Target>
        <button type="button" className="btn filter" data-on={chosen.length > 0 || undefined}>
          <span className="clip">{filterText(label, options, chosen)}</span>
          <Icon name="down" />
        </button>
      </MantineMenu.Target>
      <MantineMenu.Dropdown aria-label={label} className="filter-list">
        {[...gone, ...options].map((option) => (
          <MantineMenu.CheckboxItem
            key={option.value}
            checked={chosen.includes(option.value)}
            onChange={() => toggle(option.value)}
            checkIcon={<Icon name="check" />}
            rightSection={option.count === undefined ? undefined : <span className="faint num">{option.count}</span>}
          >
            {option.shape ?? option.label}
          </MantineMenu.CheckboxItem>
        ))}
        {options.length + gone.length === 0 && <MantineMenu.Item disabled>{none}</MantineMenu.Item>}
        {chosen.length > 0 && (
          <>
            <MantineMenu.Divider />
            <MantineMenu.Item onClick={() => onChange([])}>Any {label.toLowerCase()}</MantineMenu.Item>
          </>
        )}
      </MantineMenu.Dropdown>
    </MantineMenu>
  )
}
