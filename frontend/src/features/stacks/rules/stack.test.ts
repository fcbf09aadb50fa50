import { expect, test } from 'vitest'
import type { Operation, StackMember } from '../../../api/types'
import { sharedTexts } from '../../../lib/texts'
import { absenceLabel, boundTo, desiredText, healthView } from './stack'
import { stackTexts } from './texts'

const member = (
  name: string,
  verdict: StackMember['verdict'] = 'healthy',
  state: StackMember['state'] = 'present',
  bound: string[] = [],
): StackMember => ({
  member: name,
  title: name.toUpperCase(),
  id: `id-${name}`,
  name: `data-${name}`,
  package: { name, provider: 'anywhere', title: name, icon_url: '' },
  plan: 'small',
  state,
  verdict,
  reason: '',
  is_application: false,
  bound_to: bound,
  scaling: [],
  operation: null,
})

test('the desired state shows the plan and the number of wanted services', () => {
  expect(desiredText({ plan: 'small', members: [member('a'), member('b', 'unknown', 'planned')] })).toBe(
    stackTexts.desired('Small', 2),
  )
  expect(desiredText({ plan: 'large', members: [member('a'), member('b', 'unknown', 'uninstalled')] })).toBe(
    stackTexts.desired('Large', 1),
  )
})

test('a stack has the worst health of its services, and counts the healthy ones', () => {
  const health = { verdict: 'failed' as const, reason: 'data-b: The image was not found.' }
  expect(
    healthView({ state: 'present', members: [member('a'), member('b', 'failed')], health, operation: null }),
  ).toEqual({
    verdict: 'failed',
    text: sharedTexts.someHealthy(1, 2, 'data-b: The image was not found.'),
  })
  expect(
    healthView({
      state: 'present',
      members: [member('a'), member('b')],
      health: { verdict: 'healthy', reason: '' },
      operation: null,
    }),
  ).toEqual({ verdict: 'healthy', text: sharedTexts.allHealthy(2) })
  expect(
    healthView({
      state: 'present',
      members: [member('a', 'unknown', 'planned')],
      health: { verdict: 'unknown', reason: '' },
      operation: null,
    }).text,
  ).toBe(sharedTexts.nothingRunsYet)
  expect(
    healthView({ state: 'uninstalled', members: [], health: { verdict: 'unknown', reason: '' }, operation: null })
      .verdict,
  ).toBe('suspended')
})

test('during the install, a service that has not started yet is not a problem', () => {
  const operation = { state: 'running' } as Operation
  const members = [member('a'), member('b', 'unknown')]
  expect(
    healthView({
      state: 'present',
      members,
      health: { verdict: 'unknown', reason: 'data-b: Nothing is installed yet.' },
      operation,
    }),
  ).toEqual({ verdict: 'progressing', text: sharedTexts.someHealthy(1, 2) })
  expect(
    healthView({
      state: 'present',
      members,
      health: { verdict: 'unknown', reason: 'data-b: Silent.' },
      operation: null,
    }).verdict,
  ).toBe('unknown')
})

test('an absent service is labelled as planned or uninstalled', () => {
  expect(absenceLabel(member('a', 'unknown', 'planned'))).toBe(stackTexts.planned)
  expect(absenceLabel(member('a', 'unknown', 'uninstalled'))).toBe(stackTexts.memberUninstalled)
})

test('bindings lead to the services at their other end', () => {
  const app = member('app', 'healthy', 'present', ['a', 'b', 'c'])
  const members = [member('a'), member('b', 'unknown', 'uninstalled'), app]
  expect(boundTo({ members }, app)).toEqual([
    { title: 'A', id: 'id-a', gone: false },
    { title: 'B', id: 'id-b', gone: true },
  ])
})
