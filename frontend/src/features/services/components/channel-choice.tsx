/** The release channel that a service follows; shown only when its package has channels. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useId } from 'react'
import type { Service } from '../../../api/types'
import { toast } from '../../../components/toasts'
import { referenceOf } from '../../../lib/packages'
import { useMayChange } from '../../../lib/session'
import { channelsQuery, useFollowChannel } from '../api/follow-channel'
import { serviceTexts } from '../rules/texts'

export function ChannelChoice({ service }: { service: Service }): ReactElement | null {
  const { data } = useQuery(channelsQuery(referenceOf(service.package)))
  const follow = useFollowChannel(service.id)
  const mayChange = useMayChange()
  const id = useId()
  const followed = follow.isPending ? follow.variables.channel : (service.channel ?? '')
  const published = data?.results.map(({ name }) => name) ?? []
  const channels = [...new Set([followed, ...published])].filter(Boolean).sort()
  if (channels.length === 0) return null
  const choose = (channel: string) => {
    const undo = { label: 'Undo', onClick: () => follow.mutate({ channel: followed, before: channel }) }
    follow.mutate(
      { channel, before: followed },
      { onSuccess: () => toast(serviceTexts.follows(service.name, channel), undo) },
    )
  }
  return (
    <div className="row">
      <label htmlFor={id}>Channel</label>
      <select
        id={id}
        className="in auto"
        value={followed}
        disabled={!mayChange}
        onChange={(event) => choose(event.target.value)}
      >
        <option value="">None: the newest version</option>
        {channels.map((channel) => (
          <option key={channel}>{channel}</option>
        ))}
      </select>
    </div>
  )
}
