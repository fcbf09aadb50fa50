/** An organization's alert notification channels; owners configure them. */
import '../../styles/ops.css'
import './alerts.css'
import { useQuery } from '@tanstack/react-query'
import { useNavigate, useParams, useSearch } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { Channel } from '../../api/types'
import { Button } from '../../components/button'
import { Icon } from '../../components/icon'
import { SectionHead } from '../../components/page'
import { Empty, QueryView, SkeletonCard } from '../../components/states'
import { useOwnerNames } from '../../lib/members'
import { useMayChange, useRole } from '../../lib/session'
import { channelKindsQuery, channelsQuery } from './api/channels'
import { AlertmanagerCard } from './components/alertmanager-card'
import { ChannelDialog } from './components/channel-dialog'
import { ChannelTable } from './components/channel-table'
import { alertTexts } from './rules/texts'

/** Whom to ask, for users who may not see channels. */
function AskAnOwner({ org }: { org: string }): ReactElement {
  const owners = useOwnerNames(org)
  return (
    <section className="card">
      <Empty title="Owners manage channels">{alertTexts.askOwners(owners)}</Empty>
    </section>
  )
}

export function ChannelsPage(): ReactElement {
  const { org } = useParams({ from: '/app/o/$org/settings/channels' })
  const { add } = useSearch({ from: '/app/o/$org/settings/channels' })
  const navigate = useNavigate()
  const isOwner = useRole() === 'owner'
  const mayChange = useMayChange()
  const query = useQuery({ ...channelsQuery(org), enabled: isOwner })
  // Prefetch for the form, so that it opens with its fields.
  useQuery({ ...channelKindsQuery(org), enabled: isOwner })
  const [editing, setEditing] = useState<Channel | null>(null)
  const ask = (open: boolean) =>
    void navigate({
      to: '/o/$org/settings/channels',
      params: { org },
      search: open ? { add: true } : {},
      replace: true,
    })
  const addButton = (
    <Button variant="main" onClick={() => ask(true)}>
      <Icon name="plus" />
      Add a channel
    </Button>
  )
  return (
    <>
      <SectionHead
        title="Notification channels"
        lead="Where alert notifications are sent."
        acts={isOwner && (query.data?.length ?? 0) > 0 && addButton}
      />
      {isOwner ? (
        <QueryView
          query={query}
          what="the channels"
          skeleton={<SkeletonCard lines={4} />}
          isEmpty={(channels) => channels.length === 0}
          empty={
            <section className="card">
              <Empty title={alertTexts.noChannels} action={addButton}>
                A channel sends alerts to email, Slack, Teams, PagerDuty, a custom webhook and others.
              </Empty>
            </section>
          }
        >
          {(channels) => <ChannelTable org={org} channels={channels} onEdit={setEditing} />}
        </QueryView>
      ) : (
        <AskAnOwner org={org} />
      )}
      {mayChange && <AlertmanagerCard org={org} />}
      {isOwner && (add || editing) && (
        <ChannelDialog
          org={org}
          channel={editing}
          onClose={() => {
            setEditing(null)
            if (add) ask(false)
          }}
        />
      )}
    </>
  )
}
