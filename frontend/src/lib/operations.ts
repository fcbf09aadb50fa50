/** Operation labels, by kind and state. */

import type { Operation, OperationState, Step } from '../api/types'
import { faultTexts, installVerbs, operationVerbs, sharedTexts, type Verb } from './texts'

/** The fields that an operation's label is built from. */
export type NamedOperation = Pick<Operation, 'kind'> & Partial<Pick<Operation, 'summary'>>
const verbs: Record<string, Verb> = operationVerbs

function verb(kind: string): Verb {
  const plain = kind.replaceAll('_', ' ')
  const noun = plain.charAt(0).toUpperCase() + plain.slice(1)
  return verbs[kind] ?? { doing: `${noun}:`, done: `: ${plain} is done`, undone: `: ${plain} was not done`, noun }
}

/** "Install", "Roll back": the kind, labelled like the button that starts it. */
export function kindLabel(kind: string): string {
  return verb(kind).noun
}

/** "Scale", or the procedure's name: an operation's standalone label. */
export function operationLabel(operation: NamedOperation): string {
  return verbOf(operation).noun
}

/** A procedure is labelled with its title from the package, not with its kind. */
function procedure(title: string): Verb {
  const named = `“${title}”`
  return { doing: `Running ${named} of`, done: `has run ${named}`, undone: `did not finish ${named}`, noun: title }
}

function verbOf({ kind, summary }: NamedOperation): Verb {
  if (kind === 'procedure' && summary) return procedure(summary)
  const purpose = Object.entries(installVerbs).find(
    ([start]) => kind.startsWith('install') && summary?.startsWith(start),
  )
  return purpose?.[1] ?? verb(kind)
}

/**
 * "Installing orders-db", "orders-db is installed", "orders-db was not installed"; if applied but broken, "orders-db is
 * changed, but its verification failed".
 */
export function operationTitle(
  operation: NamedOperation & Pick<Operation, 'state' | 'subject'> & Partial<Pick<Operation, 'applied'>>,
): string {
  const texts = verbOf(operation)
  const name = operation.subject.name || 'the request'
  const after = (tail: string) => (tail.startsWith(':') ? `${name}${tail}` : `${name} ${tail}`)
  switch (operation.state) {
    case 'succeeded':
      return after(texts.done)
    case 'failed':
      return operation.applied ? sharedTexts.appliedButBroken(after(texts.done)) : after(texts.undone)
    case 'cancelled':
      return operation.applied ? sharedTexts.appliedUnchecked(after(texts.done)) : after(texts.undone)
    case 'superseded':
      return sharedTexts.superseded(texts.noun, name)
    case 'cancelling':
      return `Cancelling: ${texts.doing.charAt(0).toLowerCase()}${texts.doing.slice(1)} ${name}`
    default:
      return `${texts.doing} ${name}`
  }
}

const final: OperationState[] = ['succeeded', 'failed', 'cancelled', 'superseded']

/** Whether the operation is in a terminal state. */
export function isFinal(state: OperationState): boolean {
  return final.includes(state)
}

/** Whether it is running or queued. */
export function isActive(operation: Pick<Operation, 'state'> | null | undefined): boolean {
  return operation ? !isFinal(operation.state) : false
}

/** The step to show: the running one, else the failed one, else the last completed one. */
export function currentStep(steps: Step[]): { step: Step; position: number } | null {
  const byState = (state: Step['state']) => steps.findIndex((step) => step.state === state)
  const lastDone = steps.reduce((last, step, index) => (step.state === 'done' ? index : last), -1)
  const index = [byState('running'), byState('failed'), byState('cancelled'), lastDone].find((i) => i >= 0) ?? -1
  const step = steps[index]
  return step ? { step, position: index + 1 } : null
}

const ended: Partial<Record<OperationState, string>> = {
  succeeded: 'Done',
  failed: 'Failed',
  cancelled: 'Cancelled',
  superseded: 'Superseded by a newer request',
}

/** "Step 4 of 6: start and wait", or the state in words. */
export function progressSentence(operation: Pick<Operation, 'state' | 'steps'>): string {
  if (operation.state === 'queued') return 'Queued'
  if (operation.state === 'verifying') return sharedTexts.verifying
  if (operation.state === 'cancelling') return 'Cancelling'
  if (operation.state === 'running') {
    const current = currentStep(operation.steps)
    if (!current) return 'Starting'
    if (current.step.manifest) return 'Waiting for cluster permissions'
    const { title } = current.step
    return sharedTexts.step(
      current.position,
      operation.steps.length,
      `${title.charAt(0).toLowerCase()}${title.slice(1)}`,
    )
  }
  return ended[operation.state] ?? ''
}

/** Who can fix a failure, as one sentence. */
export function faultSentence(whose: string): string {
  return faultTexts[whose as keyof typeof faultTexts] ?? ''
}

/** Whether a failure that is attributed to the package is one of the program in its containers. */
export function isProgramFault({ whose, code }: { whose: string; code: string }): boolean {
  return whose === 'package' && /^(container\.|job\.|run\.|pod\.|settle\.|helm\.hook_failed|workload\.)/.test(code)
}
