/** The action menu of a service row; its web pages are fetched when the menu opens. */
import { useQuery } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { ServiceSummary } from '../../../api/types'
import { Menu, type MenuItem } from '../../../components/menu'
import { pageItems } from '../../../components/open-button'
import { pagesQuery } from '../../../lib/service-pages'

export function RowMenu({ service, org }: { service: ServiceSummary; org: string }): ReactElement {
  const [opened, setOpened] = useState(false)
  const pages = useQuery({ ...pagesQuery(service.id), enabled: opened })
  const navigate = useNavigate()
  const params = { org, id: service.id }
  const unknown: MenuItem = {
    label: 'Open',
    icon: 'external',
    disabled: pages.isError ? 'Its web UIs could not be loaded' : 'Loading its web UIs',
    onSelect: () => undefined,
  }
  return (
    <Menu
      label={`Actions for ${service.name}`}
      onOpen={() => setOpened(true)}
      items={[
        ...(pages.data ? pageItems(pages.data).map((item) => ({ ...item, label: `Open ${item.label}` })) : [unknown]),
        {
          label: 'Connect',
          icon: 'link',
          onSelect: () => void navigate({ to: '/o/$org/services/$id/connect', params }),
        },
        { label: 'Logs', icon: 'eye', onSelect: () => void navigate({ to: '/o/$org/services/$id/logs', params }) },
      ]}
    />
  )
}
