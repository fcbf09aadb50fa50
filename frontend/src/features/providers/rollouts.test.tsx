import { screen, waitFor, within } from '@testing-library/react'
import type { Rollout } from '../../api/types'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf, problem } from '../../test/server'
import { progressText, readStages, stagesOf, stateOf } from './rules/rollouts'
import { progressTexts, providerTexts } from './rules/texts'

const rollout: Rollout = {
  id: 'r1',
  package: 'shop',
  title: 'Shop',
  version: '2.0.0',
  state: 'running',
  stop_reason: '',
  stages: [5, 25, 100],
  stage: 1,
  stage_since: '2026-12-24T09:00:00Z',
  watch_minutes: 30,
  max_failures: 3,
  broken_first: false,
  is_catching_up: false,
  started_by: 'mira@tern.example',
  created_at: '2026-12-24T08:00:00Z',
  ended_at: null,
  total: 20,
  services: { offered: 2, refused: 0, upgrading: 0, watched: 1, works: 1, failed: 1, left: 0 },
  causes: [{ state: 'failed', cause_code: 'image.not_found', title: 'An image was not found', count: 1 }],
}

test('stages are shares of the services, and the state is in words', () => {
  expect(stagesOf(rollout).map((stage) => [stage.services, stage.place])).toEqual([
    [1, 'done'],
    [5, 'now'],
    [20, 'todo'],
  ])
  const { works, watched, failed, offered } = progressTexts
  expect(progressText(rollout)).toBe(`1 ${works}, 1 ${watched}, 1 ${failed}, 2 ${offered}`)
  expect(stateOf({ ...rollout, state: 'stopped', stop_reason: 'failures' }).text).toBe(providerTexts.stoppedByFailures)
  expect([readStages('5, 25,100'), readStages('5; 25'), readStages('')]).toEqual([[5, 25, 100], null, null])
})

test('shows rollout progress and why upgrades failed, and stops it after confirmation', async () => {
  answer('get', 'providers/acme/rollouts/', listOf([rollout]))
  const calls = answer('post', 'rollouts/r1/stop/', { ...rollout, state: 'stopped', stop_reason: 'person' })
  const { user } = renderAt('/p/acme/rollouts')
  const card = await screen.findByRole('region', { name: 'Shop 2.0.0' })
  expect(within(card).getByText('An image was not found')).toBeInTheDocument()
  expect(within(card).getByText('Running')).toBeInTheDocument()
  expect(await violations()).toEqual([])
  await user.click(within(card).getByRole('button', { name: 'Stop the rollout of Shop 2.0.0' }))
  const dialog = await screen.findByRole('dialog')
  expect(calls).toHaveLength(0)
  answer('get', 'providers/acme/rollouts/', listOf([{ ...rollout, state: 'stopped', stop_reason: 'person' }]))
  await user.click(within(dialog).getByRole('button', { name: 'Stop rollout' }))
  await waitFor(() => expect(within(card).getByText('Stopped')).toBeInTheDocument())
  expect(calls).toHaveLength(1)
  expect(within(card).queryByRole('button')).toBeNull()
})

test('a version is rolled out; a refusal is shown', async () => {
  answer('get', 'providers/acme/rollouts/', listOf([]))
  answer(
    'get',
    'providers/acme/packages/',
    listOf([
      {
        package: { name: 'shop', title: 'Shop' },
        listing: 'public',
        installs: 3,
        versions: [
          { version: '2.0.0', installs: 0, health: {} },
          { version: '1.0.0', installs: 3, health: {} },
        ],
        failed_operations: [],
      },
    ]),
  )
  const { user } = renderAt('/p/acme/rollouts')
  expect(await screen.findByText(providerTexts.noRollout)).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'Roll out a version' }))
  const dialog = await screen.findByRole('dialog')
  const stages = await within(dialog).findByLabelText('Stages, in percent')
  await user.clear(stages)
  await user.type(stages, 'some')
  const refused = answer(
    'post',
    'providers/acme/rollouts/',
    problem('rollout.in_progress', 'Another rollout of the package is in progress', '1.9.0 is being rolled out.'),
    409,
  )
  await user.click(within(dialog).getByRole('button', { name: 'Roll out' }))
  expect(within(dialog).getByText(providerTexts.wrongStages)).toBeInTheDocument()
  expect(refused).toHaveLength(0)
  await user.clear(stages)
  await user.type(stages, '10, 100')
  await user.click(within(dialog).getByRole('button', { name: 'Roll out' }))
  expect(await within(dialog).findByText(/1\.9\.0 is being rolled out/)).toBeInTheDocument()
  expect(refused[0]?.body).toEqual({
    package: 'shop',
    version: '2.0.0',
    stages: [10, 100],
    watch_minutes: 30,
    max_failures: 3,
    broken_first: false,
  })
  expect(await violations()).toEqual([])
})

test('the catching up of a finished rollout is stopped', async () => {
  const stopped: Rollout = { ...rollout, state: 'done', stop_reason: 'person' }
  answer('get', 'providers/acme/rollouts/', listOf([{ ...rollout, state: 'done', is_catching_up: true }]))
  const calls = answer('post', 'rollouts/r1/stop/', stopped)
  const { user } = renderAt('/p/acme/rollouts')
  await user.click(await screen.findByRole('button', { name: /Stop catching up/ }))
  answer('get', 'providers/acme/rollouts/', listOf([stopped]))
  await user.click(await screen.findByRole('button', { name: 'Stop rollout' }))
  await screen.findByText('Catching up stopped')
  expect(calls).toHaveLength(1)
})
