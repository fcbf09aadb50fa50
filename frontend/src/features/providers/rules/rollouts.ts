/** A rollout's texts and stages. */
import type { Rollout, VerdictName } from '../../../api/types'
import { count, duration } from '../../../lib/format'
import { progressTexts, providerTexts } from './texts'

export const isActive = (rollout: Rollout): boolean => rollout.state === 'running' || rollout.state === 'paused'

const stopped: Record<Rollout['stop_reason'], string> = {
  failures: providerTexts.stoppedByFailures,
  person: 'Stopped',
  withdrawn: 'Ended: the version is no longer listed',
  '': 'Stopped',
}

/** The state as a verdict icon and label. */
export function stateOf(rollout: Rollout): { verdict: VerdictName; text: string } {
  if (rollout.state === 'running') return { verdict: 'progressing', text: providerTexts.running }
  if (rollout.state === 'paused') return { verdict: 'suspended', text: 'Paused' }
  if (rollout.state === 'done' && rollout.stop_reason === 'person')
    return { verdict: 'suspended', text: 'Catching up stopped' }
  if (rollout.state === 'done' && rollout.stop_reason)
    return { verdict: 'failed', text: 'Catching up stopped by failures' }
  if (rollout.state === 'done') return { verdict: 'healthy', text: 'Offered to everybody' }
  return { verdict: rollout.stop_reason === 'failures' ? 'failed' : 'suspended', text: stopped[rollout.stop_reason] }
}

export interface Stage {
  percent: number
  services: number
  place: 'done' | 'now' | 'todo'
}

/** How many services each stage reaches, and the current stage. */
export function stagesOf(rollout: Rollout): Stage[] {
  return rollout.stages.map((percent, index) => ({
    percent,
    services: Math.ceil((rollout.total * percent) / 100),
    place: index < rollout.stage || rollout.state === 'done' ? 'done' : index === rollout.stage ? 'now' : 'todo',
  }))
}

const labels = Object.entries(progressTexts) as [keyof typeof progressTexts, string][]

/** "3 upgraded and healthy, 1 failed", omitting zeros. */
export function progressText({ services }: Rollout): string {
  const parts = labels.filter(([state]) => services[state] > 0).map(([state, text]) => `${services[state]} ${text}`)
  return parts.join(', ') || 'No service reached yet'
}

/** The rollout's order and safeguards. */
export const safeguardsText = (rollout: Rollout): string =>
  (rollout.broken_first ? 'Broken services go first. ' : '') +
  (rollout.is_catching_up ? 'Skipped services catch up when they can. ' : '') +
  `Stops automatically after ${count(rollout.max_failures, 'failure')}; ` +
  `each service is observed for ${duration(rollout.watch_minutes * 60)}.`

/** Parses "5, 25, 100"; null if invalid. */
export function readStages(text: string): number[] | null {
  const parts = text.split(',').map((part) => part.trim())
  return parts.every((part) => /^\d{1,3}$/.test(part)) ? parts.map(Number) : null
}
