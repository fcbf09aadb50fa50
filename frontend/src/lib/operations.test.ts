import type { Operation, Step } from '../api/types'
import {
  currentStep,
  faultSentence,
  isActive,
  isFinal,
  kindLabel,
  operationLabel,
  operationTitle,
  progressSentence,
} from './operations'
import { faultTexts, operationVerbs, sharedTexts } from './texts'

const about = (kind: string, state: Operation['state']) => ({
  kind,
  state,
  subject: { type: 'service' as const, id: 's1', name: 'orders-db' },
})
const step = (name: string, state: Step['state']): Step => ({
  name,
  title: `Do ${name}`,
  state,
  started_at: null,
  finished_at: null,
  detail: '',
  operation: null,
})

test.each([
  [about('install', 'running'), 'Installing orders-db'],
  [about('install', 'succeeded'), `orders-db ${operationVerbs.install.done}`],
  [about('install', 'failed'), `orders-db ${operationVerbs.install.undone}`],
  [about('rollback', 'cancelled'), `orders-db ${operationVerbs.rollback.undone}`],
  [about('scale', 'cancelling'), 'Cancelling: scaling orders-db'],
  [about('replace_credential', 'succeeded'), `orders-db ${operationVerbs.replace_credential.done}`],
  [about('change', 'superseded'), sharedTexts.superseded(operationVerbs.change.noun, 'orders-db')],
  [{ ...about('change', 'failed'), applied: true }, 'orders-db is changed, but its verification failed'],
  [{ ...about('change', 'failed'), applied: false }, `orders-db ${operationVerbs.change.undone}`],
  [
    { ...about('scale', 'cancelled'), applied: true },
    sharedTexts.appliedUnchecked(`orders-db ${operationVerbs.scale.done}`),
  ],
  [about('retry', 'failed'), `orders-db ${operationVerbs.retry.undone}`],
  [about('grow_volume', 'running'), 'Grow volume: orders-db'],
  [about('procedure', 'running'), `${operationVerbs.procedure.doing} orders-db`],
  [{ ...about('procedure', 'running'), summary: 'Change the primary' }, 'Running “Change the primary” of orders-db'],
  [{ ...about('procedure', 'succeeded'), summary: 'Change the primary' }, 'orders-db has run “Change the primary”'],
  [
    { ...about('procedure', 'cancelling'), summary: 'Change the primary' },
    'Cancelling: running “Change the primary” of orders-db',
  ],
  [{ ...about('change', 'running'), summary: 'Change 2 values' }, 'Changing orders-db'],
])('the title of %o', (given, expected) => {
  expect(operationTitle(given)).toBe(expected)
})

test('an operation is named as its button, a procedure as its package names it', () => {
  expect(operationLabel({ kind: 'rollback', summary: 'To revision 2' })).toBe(operationVerbs.rollback.noun)
  expect(operationLabel({ kind: 'procedure', summary: 'Change the primary' })).toBe('Change the primary')
})

test('a kind is named as its button', () => {
  expect([kindLabel('rollback'), kindLabel('grow_volume')]).toEqual(['Roll back', 'Grow volume'])
})

test.each([
  [
    'running',
    [step('check', 'done'), step('start', 'running'), step('prove', 'pending')],
    sharedTexts.step(2, 3, 'do start'),
  ],
  ['running', [step('check', 'pending')], 'Starting'],
  ['queued', [], 'Queued'],
  ['verifying', [], sharedTexts.verifying],
  ['cancelling', [], 'Cancelling'],
  ['failed', [step('check', 'failed')], 'Failed'],
] as const)('the progress sentence in state %s', (state, steps, expected) => {
  expect(progressSentence({ state, steps: [...steps] })).toBe(expected)
})

test('the current step is the running one, then the failed one, then the last completed one', () => {
  expect(currentStep([step('a', 'done'), step('b', 'failed'), step('c', 'pending')])?.position).toBe(2)
  expect(currentStep([step('a', 'done'), step('b', 'done'), step('c', 'pending')])?.position).toBe(2)
  expect(currentStep([step('a', 'pending')])).toBeNull()
})

test('a verifying operation is active and not final; a missing one is not active', () => {
  expect([isActive(about('install', 'verifying')), isFinal('verifying'), isActive(null), isActive(undefined)]).toEqual([
    true,
    false,
    false,
    false,
  ])
})

test('a known fault has advice, an unknown one has none', () => {
  expect(faultSentence('cluster')).toBe(faultTexts.cluster)
  expect(faultSentence('nobody')).toBe('')
})

test.each([
  ['Install PostgreSQL 18.6', 'Installing db'],
  ['Restore a backup of orders', 'Restoring db'],
  ['Create a standby of orders', 'Creating the standby db'],
])('an install with the summary "%s" is titled "%s"', (summary, title) => {
  const subject = { type: 'service', id: 's1', name: 'db' } as const
  expect(operationTitle({ kind: 'install', state: 'running', summary, subject })).toBe(title)
})
