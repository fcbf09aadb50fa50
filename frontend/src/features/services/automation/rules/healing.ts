/** The levels of healing. A level is a mode for every playbook. */
import type { Values } from '../../../../api/types'

export type Playbook = {
  name: string
  title: string
  modes: string[]
  default: string
}

export const levels: { title: string; text: string; modeOf: (playbook: Playbook) => string }[] = [
  {
    title: 'Repair what is safe',
    text: 'Deleted objects are restored and failed pods are deleted. Everything else is reported.',
    modeOf: (playbook) => playbook.default,
  },
  {
    title: 'Repair everything possible',
    text: 'It also reverts manual changes, rolls back a change that crashes, and rebuilds a pod whose disk is lost.',
    modeOf: ({ modes }) => (modes.includes('act') ? 'act' : 'suggest'),
  },
  { title: 'Only report', text: 'Problems are reported, and you start the repair.', modeOf: () => 'suggest' },
  { title: 'Off', text: 'The service is checked only on request.', modeOf: () => 'off' },
]
type Level = (typeof levels)[number]

export const specOf = (level: Level, playbooks: Playbook[]): Values =>
  Object.fromEntries(playbooks.map((playbook) => [playbook.name, level.modeOf(playbook)]))

/** The level that a spec has; undefined when its modes were set one by one. */
export const levelOf = (spec: Values, playbooks: Playbook[]): Level | undefined =>
  levels.find(({ modeOf }) => playbooks.every((playbook) => spec[playbook.name] === modeOf(playbook)))
