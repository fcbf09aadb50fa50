/** Confirms a step of a major upgrade: the upgrade after its check, the others after the name was typed. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { MajorUpgrade } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { QueryView } from '../../../components/states'
import { useBaseGeneration } from '../../../lib/base-generation'
import { useFollow } from '../../../lib/follow'
import { type UpgradeStep, upgradeCheckQuery, useUpgradeStep } from '../api/major-upgrade'
import { useService } from '../use-service'

function Note({ verdict, text }: { verdict: string; text: string }): ReactElement {
  return (
    <p className={`note v-${verdict} gap-top`}>
      <span className="break">{text}</span>
    </p>
  )
}

export function MajorUpgradeDialog({
  step,
  change,
  warnings,
  onClose,
}: {
  step: UpgradeStep
  change: NonNullable<MajorUpgrade['upgrade']>
  warnings: string[]
  onClose: () => void
}): ReactElement {
  const { service, org } = useService()
  const follow = useFollow(org)
  const isUpgrade = step === 'upgrade'
  const check = useQuery({ ...upgradeCheckQuery(service.id), enabled: isUpgrade })
  const request = useUpgradeStep(service, step)
  const [seen, setSeen] = useBaseGeneration(true, service.desired.generation)
  const { verb, text } = {
    upgrade: { verb: 'Upgrade to', text: change.summary },
    rollback: { verb: 'Roll back to', text: change.loses },
    finish: {
      verb: 'Delete the data of',
      text: `The servers restart, and you can no longer roll back to ${change.target}.`,
    },
  }[step]
  return (
    <ConfirmDialog
      title={`${verb} ${change.target}: ${service.name}`}
      opened
      onClose={onClose}
      verb={`${verb} ${change.target}`}
      danger={!isUpgrade}
      typeName={isUpgrade ? undefined : service.name}
      disabled={isUpgrade && check.data?.blockers.length !== 0}
      busy={request.isPending}
      problem={request.error}
      onTop={(generation) => {
        request.reset()
        setSeen(generation)
      }}
      onConfirm={() => void follow(request.mutateAsync(seen))}
    >
      <p>{text}</p>
      {isUpgrade && <p className="dim gap-top">If you roll back later: {change.loses}</p>}
      {step !== 'finish' && warnings.map((warning) => <Note key={warning} verdict="degraded" text={warning} />)}
      {isUpgrade && (
        <div className="gap-top" aria-live="polite">
          <QueryView query={check} what="the check" skeleton={<Note verdict="progressing" text="Checking the data…" />}>
            {({ blockers }) =>
              blockers.length === 0 ? (
                <Note verdict="healthy" text="The check found no problems." />
              ) : (
                <>
                  <h3>What blocks the upgrade</h3>
                  {blockers.map((blocker) => (
                    <Note key={blocker} verdict="failed" text={blocker} />
                  ))}
                  <Button small className="gap-top" busy={check.isFetching} onClick={() => void check.refetch()}>
                    Check again
                  </Button>
                </>
              )
            }
          </QueryView>
        </div>
      )}
    </ConfirmDialog>
  )
}
