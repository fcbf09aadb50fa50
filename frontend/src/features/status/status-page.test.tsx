import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import type { PortalStatus } from '../../api/types'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, problem } from '../../test/server'
import { statusTexts } from './rules/texts'

const at = '2026-11-01T00:00:00Z'
const well: PortalStatus = {
  version: '0.1.0',
  at,
  findings: [],
  processes: [{ name: 'worker@a', kind: 'worker', version: '0.1.0', seen_at: at, is_alive: true }],
  queue: { waiting: 0, running: 0, oldest_since: null, kinds: [] },
  periodic: { waiting: 0, oldest_since: null },
  clusters: [],
  clusters_count: 0,
  database: { size: 2 ** 24, connections: 7, max_connections: 100, tables: [{ name: 'alerts', size: 9, rows: 1 }] },
  notices: { waiting: 0, failing: [], failing_count: 0 },
  disk: { path: '/data', size: 2 ** 34, free: 2 ** 33 },
}

test('a healthy portal is shown as running', async () => {
  answer('get', 'status/', well)
  renderAt('/admin/status')
  expect(await screen.findByText(statusTexts.fine)).toBeInTheDocument()
  expect(screen.getByText(statusTexts.noClusters)).toBeInTheDocument()
  expect(await violations()).toEqual([])
})

test('each fault says what to do', async () => {
  answer('get', 'status/', {
    ...well,
    findings: [
      {
        about: 'processes',
        severity: 'critical',
        title: 'No worker is running',
        detail: 'Installs wait.',
        next: 'Start it.',
      },
    ],
    processes: [{ ...well.processes[0], is_alive: false }],
    clusters: [
      {
        id: '1',
        name: 'home',
        organization: 'Tern',
        reachable: true,
        reason: '',
        checked_at: at,
        is_late: true,
      },
    ],
    clusters_count: 1,
    notices: {
      waiting: 2,
      failing_count: 1,
      failing: [{ name: 'On call', organization: 'Tern', failing_since: at, error: 'Refused' }],
    },
  })
  renderAt('/admin/status')
  expect(await screen.findByText('Start it.')).toBeInTheDocument()
  for (const text of ['Missing', 'Check overdue', 'On call of Tern']) {
    expect(screen.getByText(text)).toBeInTheDocument()
  }
  expect(await violations()).toEqual([])
})

test('a non-administrator is told that access is denied', async () => {
  answer('get', 'status/', problem('forbidden', 'Only administrators of the portal can do this', ''), 403)
  renderAt('/admin/status')
  expect(await screen.findByText('Only administrators of the portal can do this')).toBeInTheDocument()
})
