/** Mutes an alert's subject: for a preset duration, or until a date. */
import { type ReactElement, useState } from 'react'
import { errorMessage } from '../../../api/client'
import { Button } from '../../../components/button'
import { Icon } from '../../../components/icon'
import { Menu } from '../../../components/menu'
import { MuteDialog } from '../../../components/mute-dialog'
import { Until } from '../../../components/time'
import { toast } from '../../../components/toasts'
import { useAlertActions } from '../../../lib/alerts'
import { muteLengths } from '../../../lib/mutes'
import type { MuteSubject } from '../rules/alert'

export function MuteMenu({ org, about }: { org: string; about: MuteSubject }): ReactElement {
  const { mute, unmute } = useAlertActions(org)
  const [choosing, setChoosing] = useState(false)
  const label = about.isCluster ? 'Mute cluster' : 'Mute'
  const begin = (ms: number) =>
    mute.mutate(
      { ...about.target, until: new Date(Date.now() + ms).toISOString() },
      {
        onSuccess: (made) =>
          toast(
            <>
              Alerts of {about.name} are muted until <Until at={made.until} />.
            </>,
            { label: 'Undo', onClick: () => unmute.mutate(made.id) },
          ),
        onError: (error) => toast(`Not muted: ${errorMessage(error)}`),
      },
    )
  return (
    <>
      <Menu
        label={`Mute ${about.name}`}
        items={[
          ...muteLengths.map(({ label, ms }) => ({ label, onSelect: () => begin(ms) })),
          { label: 'Until a date…', onSelect: () => setChoosing(true) },
        ]}
      >
        <Button small busy={mute.isPending} aria-label={`${label} ${about.name}`}>
          {label} <Icon name="down" />
        </Button>
      </Menu>
      {choosing && <MuteDialog org={org} name={about.name} target={about.target} onClose={() => setChoosing(false)} />}
    </>
  )
}
