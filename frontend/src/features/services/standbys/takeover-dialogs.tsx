/** The confirmations for the takeover by a standby and for releasing its former primary. */
import { type ReactElement, useState } from 'react'
import type { Standby } from '../../../api/types'
import { ConfirmDialog } from '../../../components/dialog'
import { Instant } from '../../../components/time'
import { useFollow } from '../../../lib/follow'
import { useOrg } from '../../../lib/session'
import { usePromoteStandby, useReleaseFormerPrimary } from '../api/standbys'
import { CarryNotes } from '../components/carry-notes'
import { named, standbyTexts } from './rules/texts'

interface Props {
  pair: Standby
  onClose: () => void
}

export function PromoteDialog({ pair, onClose }: Props): ReactElement {
  const [isOff, setOff] = useState(false)
  const promote = usePromoteStandby(pair.standby.id)
  const follow = useFollow(useOrg())
  const isForced = isOff || !pair.can_hand_over
  const isInDoubt = isForced || pair.problem !== '' || pair.operation?.state === 'failed'
  return (
    <ConfirmDialog
      title={`Promote ${named(pair.standby)}?`}
      opened
      onClose={onClose}
      verb="Promote"
      danger={isForced}
      disabled={isForced && !isOff}
      busy={promote.isPending}
      problem={promote.error}
      onConfirm={() => follow(promote.mutateAsync(isOff))}
    >
      <div className="stack">
        <p>
          {named(pair.primary)} will be suspended, and its clients must connect to the standby.{' '}
          {isForced ? standbyTexts.forced : standbyTexts.planned}
        </p>
        {isForced && pair.complete_until && (
          <p>
            The standby has every commit up to <Instant at={pair.complete_until} />.
          </p>
        )}
        <CarryNotes notes={pair.notes} />
        {isInDoubt && (
          <label className="row">
            <input type="checkbox" checked={isOff} onChange={({ target }) => setOff(target.checked)} />
            <span className="grow">Force the promotion: I have made sure that the source is off</span>
          </label>
        )}
      </div>
    </ConfirmDialog>
  )
}

export function ReleaseDialog({ pair: { primary }, onClose }: Props): ReactElement {
  const release = useReleaseFormerPrimary(primary.id)
  const follow = useFollow(useOrg())
  return (
    <ConfirmDialog
      title={`Run ${named(primary)} as a separate service?`}
      opened
      onClose={onClose}
      verb="Release"
      danger
      typeName={primary.name}
      busy={release.isPending}
      problem={release.error}
      onConfirm={() => follow(release.mutateAsync(primary.name))}
    >
      <p>{standbyTexts.released}</p>
    </ConfirmDialog>
  )
}
