/** Command palette: pages, actions, and services, clusters, people and packages by name. */

import { Modal } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useLocation, useNavigate } from '@tanstack/react-router'
import { useLimit, worksWithLimit } from '../lib/limit'
import '@mantine/core/styles/ModalBase.css'
import '@mantine/core/styles/Modal.css'
import '@mantine/core/styles/Overlay.css'
import '@mantine/core/styles/Paper.css'
import { type KeyboardEvent, type ReactElement, useEffect, useRef, useState } from 'react'
import { useColorScheme } from '../components/color-scheme'
import { Icon } from '../components/icon'
import { connectionQuery } from '../features/services/api/get-connection'
import { proceduresQuery } from '../features/services/api/procedures'
import { protectionQuery } from '../features/services/api/protection'
import { standbysQuery } from '../features/services/api/standbys'
import { isActive } from '../lib/operations'
import { useRestoreFocus } from '../lib/restore-focus'
import { pagesQuery } from '../lib/service-pages'
import { useMayOperate, useRole } from '../lib/session'
import { serviceQuery } from '../lib/subjects'
import { useNewItems } from './new-menu'
import { type Command, matchingCommands } from './palette/command'
import { generalCommands } from './palette/general-commands'
import { useProjectResults } from './palette/project-results'
import { useSearchResults } from './palette/search-results'
import { serviceCommands } from './palette/service-commands'
import { useContexts } from './use-contexts'

/** The commands for the current service; empty on other pages. */
function useOpenService(org: string): Command[] {
  const id = useLocation({ select: ({ pathname }) => /^\/o\/[^/]+\/services\/([^/]+)/.exec(pathname)?.[1] ?? '' })
  const role = useRole()
  const { data: service } = useQuery({ ...serviceQuery(id), enabled: false })
  const runs = Boolean(useMayOperate() && service?.state === 'present' && !isActive(service.operation))
  const { data: procedures } = useQuery({ ...proceduresQuery(id), enabled: runs })
  // The service's page header has already fetched these queries.
  const { data: pages } = useQuery({ ...pagesQuery(id), enabled: false })
  const { data: connection } = useQuery({ ...connectionQuery(id), enabled: false })
  const { data: protection } = useQuery({ ...protectionQuery(id), enabled: false })
  const { data: standbys } = useQuery({ ...standbysQuery(id), enabled: service?.state === 'present' })
  if (!service) return []
  const offers = {
    users: service.has_access,
    standby: Boolean(standbys?.is_offered),
    domain: Boolean(connection?.domain),
    variables: service.has_variables,
    models: service.has_model_versions,
    runs: service.is_job || service.has_scheduled_commands,
    backups: Boolean(protection && (protection.backups || protection.volume_backups.state !== 'unsupported')),
  }
  return serviceCommands(org, service, role, { offers, procedures: runs ? procedures?.results : [], pages })
}

const WIDER = ['move', 'standby', 'copy', 'promote', 'previews', 'remove']

/** Whether a command works for a member who is limited to one environment. */
function isWithinLimit({ link }: Command): boolean {
  const dialog = (link?.search as { do?: string } | undefined)?.do ?? ''
  return worksWithLimit(link?.to) && !WIDER.includes(dialog)
}

export default function CommandPalette({ org, onClose }: { org: string; onClose: () => void }): ReactElement {
  const navigate = useNavigate()
  const colors = useColorScheme()
  const contexts = useContexts()
  useRestoreFocus(true)
  const [text, setText] = useState('')
  // An arrow-key selection survives new results; without one, the best match is selected.
  const [selected, setSelected] = useState<string | null>(null)
  const list = useRef<HTMLDivElement>(null)
  const limit = useLimit()
  const found = matchingCommands(
    [...useOpenService(org), ...generalCommands(org, useNewItems(), contexts, colors)],
    [...useProjectResults(org, text), ...useSearchResults(org, text)],
    text,
  )
  const shown = limit ? found.filter(isWithinLimit) : found
  const index = Math.max(
    0,
    shown.findIndex((command) => command.id === selected),
  )
  useEffect(() => {
    list.current?.children[index]?.scrollIntoView({ block: 'nearest' })
  }, [index])

  const choose = (command: Command | undefined) => {
    if (!command) return
    onClose()
    if (command.run) command.run()
    else if (command.link) void navigate(command.link as Parameters<typeof navigate>[0])
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'ArrowDown') setSelected(shown[Math.min(index + 1, shown.length - 1)]?.id ?? null)
    else if (event.key === 'ArrowUp') setSelected(shown[Math.max(index - 1, 0)]?.id ?? null)
    else if (event.key === 'Enter') choose(shown[index])
    else return
    event.preventDefault()
  }

  return (
    <Modal.Root opened onClose={onClose} size="36rem" yOffset="12vh" padding={0}>
      <Modal.Overlay />
      <Modal.Content aria-label="Search or run a command">
        <label className="search palette-search">
          <Icon name="search" />
          <span className="vh">Search or run a command</span>
          <input
            data-autofocus
            value={text}
            placeholder="A name, or what to do: move, restore, domain…"
            role="combobox"
            aria-expanded="true"
            aria-controls="palette-list"
            aria-activedescendant={shown[index] ? `palette-${index}` : undefined}
            onChange={(event) => {
              setText(event.target.value)
              setSelected(null)
            }}
            onKeyDown={onKeyDown}
          />
        </label>
        <div id="palette-list" role="listbox" aria-label="Results" className="palette" ref={list}>
          {shown.map((command, i) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the search field keeps focus and handles keyboard input
            <div
              key={command.id}
              id={`palette-${i}`}
              role="option"
              tabIndex={-1}
              aria-selected={i === index}
              onMouseMove={() => setSelected(command.id)}
              onClick={() => choose(command)}
            >
              <Icon name={command.icon} />
              <span className="clip">{command.label}</span>
              <span className="faint small clip">{command.hint}</span>
            </div>
          ))}
        </div>
        {shown.length === 0 && (
          <p className="dim in-pad">
            Nothing matches <b>{text}</b>.{' '}
            <a href={`/docs/?q=${encodeURIComponent(text)}`} target="_blank" rel="noopener">
              Search the manual
            </a>
          </p>
        )}
      </Modal.Content>
    </Modal.Root>
  )
}
