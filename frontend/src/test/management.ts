/** A managed service as the API returns it to its provider and to its customer. */
import type { Incident, ManagedServiceDetail, ManagementOffer, ProviderAction, Role } from '../api/types'
import { answer, listOf, noOffer, session } from './server'

export const offer: ManagementOffer = {
  ...noOffer,
  is_offered: true,
  packages: ['PostgreSQL'],
  availability_targets: { '*': 99.5, standard: 99.95 },
  consent: ['An update runs its code beside your data.'],
}

export const incident: Incident = {
  id: 'i1',
  package: 'shop',
  package_title: 'Shop',
  version: '1.0.0',
  cause: 'A container exits',
  severity: 'critical',
  state: 'open',
  started_at: '2026-12-28T11:40:00Z',
  recovered_at: null,
  services: 1,
  failing_services: 1,
  customers: 1,
  updates: [],
}

export const restart: ProviderAction = {
  id: 'a1',
  at: '2026-12-28T11:50:00Z',
  by: 'sam@acme.example',
  action: 'restart',
  summary: 'Restart',
  reason: 'It hangs.',
  operation: 'o1',
  state: 'succeeded',
  cause: '',
}

const facts = {
  name: 'orders',
  package: 'shop',
  version: '1.0.0',
  plan: 'small',
  verdict: 'failed',
  since: null,
} as const

export const managedService: ManagedServiceDetail = {
  ...facts,
  id: 'g1',
  organization: 'beta',
  organization_name: 'Beta',
  package_title: 'Shop',
  cause: 'A container exits',
  is_on_customer_side: false,
  is_simulated: false,
  managed_since: '2026-12-01T00:00:00Z',
  status: {
    ...facts,
    reason: 'It exits with code 1.',
    kubernetes: '1.34.1',
    objects: { observed_at: null, workloads: [], claims: [], others: [] },
    events: [],
  },
  limits: { min_replicas: null, max_replicas: 5, max_volume_gib: 50, plans: ['small', 'large'], window: null },
  availability_target: 99.9,
  availability: { days: 30, percent: 99.37, observed_seconds: 86_400, down_seconds: 540 },
  backups: { state: 'off', last_at: null },
  choices: {
    versions: ['1.2.0', '1.1.0'],
    rollback_version: null,
    procedures: [{ name: 'vacuum', title: 'Vacuum', summary: '', danger: '' }],
    components: [{ component: 'web', title: 'Web', replicas: 2 }],
    volumes: [{ name: 'data', size: '10Gi' }],
    window: null,
  },
  actions: [],
  awaiting_approval: [],
}

/** The user has this role in tern, which is the organization of the provider acme. */
export function answerRole(role: Role): void {
  answer('get', 'auth/session/', {
    ...session,
    user: { ...session.user, organizations: [{ slug: 'tern', name: 'Tern', role }] },
  })
  answer('get', 'providers/', listOf([{ id: 'p1', slug: 'acme', name: 'Acme', organization: 'tern' }]))
}
