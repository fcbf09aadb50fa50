/** Active mutes with their end and reason; a mute can be ended early. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { errorMessage } from '../../../api/client'
import type { Mute } from '../../../api/types'
import { Button } from '../../../components/button'
import { TableHead } from '../../../components/table-head'
import { Until } from '../../../components/time'
import { toast } from '../../../components/toasts'
import { useAlertActions } from '../../../lib/alerts'
import { muteScopeText } from '../../../lib/mutes'
import { serviceQuery } from '../../../lib/subjects'

/** The name of a service or cluster, if the page has it. */
type NameOf = (id: string) => string | undefined

function MuteRow({
  org,
  mute,
  mayAct,
  nameOf,
}: {
  org: string
  mute: Mute
  mayAct: boolean
  nameOf: NameOf
}): ReactElement {
  const { unmute } = useAlertActions(org)
  const unknown = mute.service !== null && nameOf(mute.service) === undefined
  const service = useQuery({ ...serviceQuery(mute.service ?? ''), enabled: unknown }).data
  const what = muteScopeText(mute, (id) => nameOf(id) ?? (id === service?.id ? service.name : undefined))
  return (
    <tr>
      <td className="break">
        <b>{what}</b>
        {mute.reason && <div className="small dim">{mute.reason}</div>}
      </td>
      <td data-l="Until">
        <Until at={mute.until} />
      </td>
      <td data-l="By" className="break">
        {mute.created_by}
      </td>
      <td className="right">
        {mayAct && (
          <Button
            small
            busy={unmute.isPending}
            aria-label={`Unmute ${what}`}
            onClick={() =>
              unmute.mutate(mute.id, {
                onError: (error) => toast(`Not unmuted: ${errorMessage(error)}`),
              })
            }
          >
            Unmute
          </Button>
        )}
      </td>
    </tr>
  )
}

export function MutesCard({
  org,
  mutes,
  mayAct,
  nameOf,
}: {
  org: string
  mutes: Mute[]
  mayAct: boolean
  nameOf: NameOf
}): ReactElement | null {
  if (mutes.length === 0) return null
  return (
    <section className="card" aria-labelledby="mutes-head">
      <header>
        <h2 id="mutes-head">Muted</h2>
        <span className="faint small">no notifications are sent until then</span>
      </header>
      <table className="flat">
        <TableHead columns={['Scope', 'Until', 'By']} />
        <tbody>
          {mutes.map((mute) => (
            <MuteRow key={mute.id} org={org} mute={mute} mayAct={mayAct} nameOf={nameOf} />
          ))}
        </tbody>
      </table>
    </section>
  )
}
