/** An operation's steps as rows: tone, text and time. */
import type { Operation, Step, VerdictName } from '../../../api/types'
import { duration, inLocalTime, secondsBetween } from '../../../lib/format'
import { currentStep, isFinal } from '../../../lib/operations'
import { operationTexts } from './texts'

export type StepTone = 'done' | 'now' | 'bad' | 'todo' | 'off'
export interface TimelineRow {
  name: string
  title: string
  detail: string
  tone: StepTone
  /** The step's icon; null is the dotted ring of a pending step. */
  verdict: VerdictName | null
  label: string
  time: string
  /** The child operation that runs the step; null if this operation runs it. */
  operation: string | null
  /** The manifest that a cluster administrator must apply for the step to continue. */
  manifest: string
}

/** Whether a step ended without failing, but must not look like a success. */
const hasWarning = (step: Step): boolean =>
  (step.state === 'done' || step.state === 'skipped') && step.detail.startsWith('Warning: ')

function stepTime(step: Step, ended: boolean, now: number): string {
  if (step.state === 'skipped') return hasWarning(step) ? '' : operationTexts.notNeeded
  if (step.state === 'cancelled') return operationTexts.stepCancelled
  if (step.state === 'pending') return ended ? operationTexts.notReached : ''
  if (!step.started_at) return ''
  const seconds = secondsBetween(step.started_at, step.finished_at, now)
  return seconds < 1 && step.finished_at ? operationTexts.underASecond : duration(seconds)
}

const styles: Record<Step['state'], Pick<TimelineRow, 'tone' | 'verdict' | 'label'>> = {
  done: { tone: 'done', verdict: 'healthy', label: 'Done' },
  running: { tone: 'now', verdict: 'progressing', label: 'In progress' },
  failed: { tone: 'bad', verdict: 'failed', label: 'Failed' },
  cancelled: { tone: 'off', verdict: 'suspended', label: 'Cancelled' },
  skipped: { tone: 'off', verdict: null, label: 'Not needed' },
  pending: { tone: 'todo', verdict: null, label: 'Not reached' },
}

/** One row per step; a running step counts up to `now`. */
export function timeline(operation: Pick<Operation, 'steps' | 'state'>, now: number): TimelineRow[] {
  const ended = isFinal(operation.state)
  return operation.steps.map((step) => ({
    name: step.name,
    title: step.title,
    detail: inLocalTime(step.detail, now),
    ...styles[step.state],
    ...(hasWarning(step) && { verdict: 'degraded' as const, label: 'Warning' }),
    time: stepTime(step, ended, now),
    operation: step.operation ?? null,
    manifest: step.manifest ?? '',
  }))
}

/** "1 min 48 s so far, usually about 3 min" or how long it took. */
export function timeSentence(operation: Operation, now: number): string {
  if (operation.state === 'queued' && operation.queue_position) return operationTexts.queuedAt(operation.queue_position)
  if (!operation.started_at) return operation.state === 'queued' ? operationTexts.queued : operationTexts.neverStarted
  const seconds = secondsBetween(operation.started_at, operation.finished_at, now)
  const taken = seconds < 1 && operation.finished_at ? operationTexts.underASecond : duration(seconds)
  if (isFinal(operation.state)) return operationTexts.took(taken)
  const usual = operation.usual_seconds ? duration(Math.round(operation.usual_seconds)) : undefined
  return operationTexts.soFar(taken, usual)
}

/** The step that the workloads belong to: "settle" by name, else the running, failed or last completed one. */
export function workloadStep(steps: Step[]): string | null {
  const settle = steps.find((step) => step.name === 'settle')
  return settle?.name ?? currentStep(steps)?.step.name ?? null
}
