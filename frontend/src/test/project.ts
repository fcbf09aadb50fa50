/** A project for tests: shop, with an app and its database in production and in staging. */
import type { Environment, EnvironmentDetail, Project } from '../api/types'

type Placed = EnvironmentDetail['services'][number]

export const placed = (name: string, more: Partial<Placed> = {}): Placed => ({
  id: name,
  name,
  namespace: 'shop',
  package: { name: 'postgresql', provider: 'anywhere', title: 'PostgreSQL', icon_url: '' },
  stack: null,
  verdict: 'healthy',
  reason: '',
  operation: null,
  bound_to: [],
  url: '',
  commit: '',
  is_app: false,
  is_outside: false,
  ...more,
})

export const environment = (name: string, more: Partial<Environment> = {}): Environment => ({
  id: name,
  name,
  project: { id: 'p1', name: 'shop' },
  cluster: { id: 'c1', name: 'prod-eu', is_practice: false },
  namespace: `shop-${name}`,
  is_copy: false,
  expires_at: null,
  operation: null,
  verdict: 'healthy',
  service_count: 2,
  ...more,
})

export const shop: Project = {
  id: 'p1',
  name: 'shop',
  is_sample: false,
  environments: [environment('production'), environment('staging', { is_copy: true })],
  app: {
    id: 'web',
    name: 'web',
    url: 'https://shop.example',
    commit: 'abc1234def',
    deployed_at: '2026-11-01T00:00:00Z',
  },
}
