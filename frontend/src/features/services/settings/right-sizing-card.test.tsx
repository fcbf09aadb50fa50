import { screen, within } from '@testing-library/react'
import { renderAt } from '../../../test/render'
import { answer, problem } from '../../../test/server'
import { answerService, service } from '../../../test/service'
import { availabilityText } from '../rules/facts'
import { serviceTexts } from '../rules/texts'

test('without monitoring it says so, leads to it, and still advises after a kill', async () => {
  answerService({ ...service, costs: [] })
  for (const path of ['services/s1/values/', 'catalog/packages/*']) answer('get', path, problem('x', 'No', ''), 404)
  const killed = { path: 'resources', containers: ['db'], resource: 'memory', hours: 0, reason: 'It was killed.' }
  answer('get', 'services/s1/right-sizing/', {
    state: 'not_installed',
    detail: 'There is no monitoring.',
    results: [{ ...killed, requested: 2 ** 30, used: null, advised: 1.5 * 2 ** 30 }],
    values: { resources: { memory: '1536Mi' } },
  })
  renderAt('/o/tern/services/s1/settings/plan')
  const card = within(await screen.findByRole('region', { name: 'Right-sizing' }))
  const link = await card.findByRole('link', { name: 'Set up monitoring' })
  expect(link).toHaveAttribute('href', '/o/tern/services/s1/metrics')
  expect(card.getByRole('row', { name: /Memory of db/ })).toHaveTextContent('1 GiB–1.5 GiBIt was killed.')
  expect(card.getByRole('button', { name: 'Apply the recommendation' })).toBeEnabled()
})

test('uptime names its period, and the monitored time if that is much shorter', () => {
  const measured = { days: 30, percent: 99.94, observed_seconds: 12 * 86_400, down_seconds: 540 }
  const gaps = 'Uptime 99.94 % in the last 30 days, down for 9 min. Monitored for 12 days of that time.'
  const now = new Date('2026-11-21T01:45:00').getTime()
  expect(availabilityText(measured)).toBe(gaps)
  expect(availabilityText(measured, { at: '2026-01-01T00:00:00', now })).toBe(gaps)
  const young = { days: 30, percent: 100, observed_seconds: 280, down_seconds: 0 }
  expect(availabilityText(young, { at: '2026-11-21T01:40:00', now })).toBe('Uptime 100 % since 01:40.')
  expect(availabilityText({ ...measured, percent: null })).toBe(serviceTexts.availabilityUnknown)
})
