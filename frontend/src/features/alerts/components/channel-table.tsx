/** The channels: routing, status, and a test that shows its result. */
import { type ReactElement, useState } from 'react'
import { asProblem, errorMessage } from '../../../api/client'
import type { Channel } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { Menu } from '../../../components/menu'
import { TableHead } from '../../../components/table-head'
import { Since, TimeAgo } from '../../../components/time'
import { toast } from '../../../components/toasts'
import { Verdict } from '../../../components/verdict'
import { useChannels } from '../api/channels'
import { addressText, routeText } from '../rules/channel'
import { kinds } from '../rules/kinds'
import { alertTexts } from '../rules/texts'

function State({ channel }: { channel: Channel }): ReactElement {
  if (!channel.enabled) return <Verdict verdict="suspended">Disabled</Verdict>
  if (channel.failing_since)
    return (
      <div>
        <Verdict verdict="failed">
          <span>
            Failing <Since at={channel.failing_since} />
          </span>
        </Verdict>
        {channel.last_error && <div className="small dim break">{channel.last_error}</div>}
      </div>
    )
  if (!channel.last_delivered_at) return <span className="dim">Nothing sent yet</span>
  return (
    <Verdict verdict="healthy">
      <span>
        Sent <TimeAgo at={channel.last_delivered_at} />
      </span>
    </Verdict>
  )
}

function ChannelRow({
  org,
  channel,
  onEdit,
  onDelete,
}: {
  org: string
  channel: Channel
  onEdit: () => void
  onDelete: () => void
}): ReactElement {
  const { test, edit } = useChannels(org)
  const result = test.error ? { delivered: false, detail: errorMessage(test.error) } : test.data
  const address = addressText(channel)
  const enable = (enabled: boolean) =>
    edit.mutate(
      { opened: channel, body: { enabled } },
      { onError: (error) => toast(`${channel.name} was not changed: ${asProblem(error).detail}`) },
    )
  return (
    <tr>
      <td className="break">
        <b>{channel.name}</b>
        <div className="small dim">
          {kinds[channel.kind].title}
          {address && ` · ${address}`}
        </div>
      </td>
      <td data-l="Receives" className="break">
        {routeText(channel)}
      </td>
      <td data-l="State">
        <div>
          <State channel={channel} />
          <div role="status" className="small">
            {result && (
              <>
                <Verdict verdict={result.delivered ? 'healthy' : 'failed'}>
                  {result.delivered ? alertTexts.testDelivered : 'Test not delivered'}
                </Verdict>
                {result.detail !== channel.last_error && <div className="dim break">{result.detail}</div>}
              </>
            )}
          </div>
        </div>
      </td>
      <td className="right">
        <span className="row end-row nowrap-row">
          <Button
            small
            busy={test.isPending}
            aria-label={`Test ${channel.name}`}
            onClick={() => test.mutate(channel.id)}
          >
            Test
          </Button>
          <Menu
            label={`More for ${channel.name}`}
            items={[
              { label: 'Edit', icon: 'edit', onSelect: onEdit },
              channel.enabled
                ? { label: 'Disable', icon: 'pause', onSelect: () => enable(false) }
                : { label: 'Enable', icon: 'play', onSelect: () => enable(true) },
              { label: 'Delete', icon: 'trash', danger: true, onSelect: onDelete },
            ]}
          />
        </span>
      </td>
    </tr>
  )
}

export function ChannelTable({
  org,
  channels,
  onEdit,
}: {
  org: string
  channels: Channel[]
  onEdit: (channel: Channel) => void
}): ReactElement {
  const { remove } = useChannels(org)
  const [ending, setEnding] = useState<Channel | null>(null)
  return (
    <section className="card" aria-label="Channels">
      <table className="flat">
        <TableHead columns={['Channel', 'Receives', 'State']} />
        <tbody>
          {channels.map((channel) => (
            <ChannelRow
              key={channel.id}
              org={org}
              channel={channel}
              onEdit={() => onEdit(channel)}
              onDelete={() => setEnding(channel)}
            />
          ))}
        </tbody>
      </table>
      {ending && (
        <ConfirmDialog
          title={`Delete ${ending.name}`}
          opened
          danger
          verb="Delete"
          busy={remove.isPending}
          problem={remove.error}
          onClose={() => {
            remove.reset()
            setEnding(null)
          }}
          onConfirm={() => remove.mutate(ending.id, { onSuccess: () => setEnding(null) })}
        >
          <p>Alerts are no longer sent to it. Its address and secrets are deleted.</p>
        </ConfirmDialog>
      )}
    </section>
  )
}
