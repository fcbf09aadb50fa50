/** One rollout: its stages, service status, upgrade failures and actions. */
import { type ReactElement, useState } from 'react'
import type { Rollout } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { VerdictIcon } from '../../../components/icon'
import { Bar } from '../../../components/meter'
import { OwnersOnly } from '../../../components/owners-only'
import { ProblemPanel } from '../../../components/problem-panel'
import { TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { count } from '../../../lib/format'
import { type RolloutAction, useRollouts } from '../api/rollouts'
import { isActive, progressText, type Stage, safeguardsText, stagesOf, stateOf } from '../rules/rollouts'

const places = { done: 'Reached', now: 'Current stage', todo: 'Next' }

function StageBox({ stage, rollout }: { stage: Stage; rollout: Rollout }): ReactElement {
  const { works } = rollout.services
  const part = Math.min(works, stage.services)
  return (
    <li
      className={`stage ${stage.place === 'now' && isActive(rollout) ? 'now' : stage.place === 'todo' ? 'todo' : ''}`}
    >
      <div className="row apart">
        <b>{stage.percent === 100 ? 'Everybody' : `${stage.percent} %`}</b>
        <span className="faint small">{places[stage.place]}</span>
      </div>
      <Bar part={part} of={stage.services} warnAt={2} text={`${part} of ${stage.services} upgraded and healthy`} />
      <p className="num small">{count(stage.services, 'service')}</p>
    </li>
  )
}

const questions = {
  stop: {
    verb: 'Stop rollout',
    text:
      'The version is no longer offered, and new installs get the previous one. ' +
      'Pending upgrades are cancelled; services that have the version keep it.',
  },
  everybody: {
    verb: 'Offer it to everybody',
    text: 'All services with an older version are offered this one now. Failures still stop the rollout.',
  },
}

const catchingUpText = 'The rollout upgrades no more skipped services. The version is still offered to everybody.'

export function RolloutCard({ rollout, provider }: { rollout: Rollout; provider: string }): ReactElement {
  const { steer } = useRollouts(provider)
  const [pending, setPending] = useState<keyof typeof questions | null>(null)
  const state = stateOf(rollout)
  const name = `${rollout.title} ${rollout.version}`
  const act = (verb: RolloutAction) => steer.mutate({ id: rollout.id, verb }, { onSuccess: () => setPending(null) })
  const isLast = rollout.stage === rollout.stages.length - 1
  return (
    <section className="card" aria-labelledby={`r-${rollout.id}`}>
      <header>
        <h2 id={`r-${rollout.id}`}>{name}</h2>
        <Verdict verdict={state.verdict}>{state.text}</Verdict>
        <span className="faint small">
          started <TimeAgo at={rollout.created_at} />
        </span>
        {isActive(rollout) && (
          <OwnersOnly>
            <span className="end row">
              <Button
                small
                busy={steer.isPending && !pending}
                aria-label={`${rollout.state === 'paused' ? 'Continue' : 'Pause'} the rollout of ${name}`}
                onClick={() => act(rollout.state === 'paused' ? 'continue' : 'pause')}
              >
                {rollout.state === 'paused' ? 'Continue' : 'Pause'}
              </Button>
              {!isLast && (
                <Button small aria-label={`Offer to everybody: ${name}`} onClick={() => setPending('everybody')}>
                  Offer to everybody
                </Button>
              )}
              <Button small aria-label={`Stop the rollout of ${name}`} onClick={() => setPending('stop')}>
                Stop
              </Button>
            </span>
          </OwnersOnly>
        )}
        {rollout.is_catching_up && (
          <OwnersOnly>
            <span className="end row">
              <Button small aria-label={`Stop catching up: ${name}`} onClick={() => setPending('stop')}>
                Stop catching up
              </Button>
            </span>
          </OwnersOnly>
        )}
      </header>
      {steer.error && !pending ? <ProblemPanel problem={steer.error} alert /> : null}
      <div className="pad stack" style={{ '--gap': 'var(--aw-3)' }}>
        <ol className="stages" aria-label="Stages" style={{ listStyle: 'none', margin: 0, padding: 0 }}>
          {stagesOf(rollout).map((stage) => (
            <StageBox key={stage.percent} stage={stage} rollout={rollout} />
          ))}
        </ol>
        <p role="status">{progressText(rollout)}.</p>
        <p className="small dim">{safeguardsText(rollout)}</p>
      </div>
      {rollout.causes.map((cause) => (
        <div className="act" key={`${cause.state} ${cause.cause_code}`}>
          <VerdictIcon
            verdict={cause.state === 'failed' ? 'failed' : 'suspended'}
            label={cause.state === 'failed' ? 'Failed' : 'Not possible'}
          />
          <div>
            <b>{cause.title}</b> <span className="faint small">· {count(cause.count, 'service')}</span>
            <p>
              <code className="faint">{cause.cause_code}</code>
            </p>
          </div>
        </div>
      ))}
      {pending && (
        <ConfirmDialog
          title={pending === 'stop' ? `Stop the rollout of ${name}` : `Offer ${name} to everybody`}
          opened
          onClose={() => setPending(null)}
          verb={questions[pending].verb}
          busy={steer.isPending}
          problem={steer.error}
          onConfirm={() => act(pending)}
        >
          <p>{pending === 'stop' && rollout.is_catching_up ? catchingUpText : questions[pending].text}</p>
        </ConfirmDialog>
      )}
    </section>
  )
}
