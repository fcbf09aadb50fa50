import { answer, listOf } from './server'

/** A service as the API returns it, for the tests of its tabs. */
export const service = {
  id: 's1',
  name: 'orders',
  organization: 'tern',
  cluster: { id: 'c1', name: 'prod-eu', is_practice: false, reachable: true },
  namespace: 'tern-orders',
  package: { name: 'postgresql', title: 'PostgreSQL', icon_url: '' },
  plan: 'small',
  desired: { version: '1.0.0', plan: 'small', generation: 1, replicas: {} },
  operation: null,
  health: { verdict: 'healthy', reason: '', since: null, observed_at: null, stale: false },
  scaling: [],
  update: null,
  state: 'present',
  data_kept: [],
  labels: {},
  created_at: '2026-11-01T00:00:00Z',
  created_by: 'mira@tern.example',
}

/** Mocks the requests of this service's page with empty responses. */
export function answerService(shown: object = service): void {
  answer('get', 'services/s1/', shown)
  answer('get', 'services/s1/procedures/', { results: [] })
  answer('get', 'services/s1/pages/', { results: [], refusal: '' })
  answer('get', 'services/s1/objects/', { workloads: [], claims: [], others: [] })
  answer('get', 'services/s1/nodes/', { results: [] })
  answer('get', 'services/s1/alert-rules/', { state: 'none', detail: '', evaluated_at: null, rules: [] })
  answer('get', 'services/s1/connect/', { endpoints: [], credential_keys: [], snippets: [] })
  for (const list of ['alerts', 'operations', 'mutes']) answer('get', `organizations/tern/${list}/`, listOf([]))
}
