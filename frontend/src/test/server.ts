/** The mock API for tests: `answer` declares one endpoint's response for one test. */

import { FetchInterceptor } from '@mswjs/interceptors/fetch/web'
import { WebSocketInterceptor } from '@mswjs/interceptors/WebSocket'
import { delay, HttpResponse, http, type JsonBodyType } from 'msw'
import { defineNetwork, InterceptorSource } from 'msw/experimental'
import type { ManagementOffer, Protection, Session } from '../api/types'
import type { Changes } from '../lib/changes'

export const session: Session = {
  user: {
    id: 'u1',
    email: 'mira@tern.example',
    name: 'Mira Koch',
    time_zone: 'Europe/Berlin',
    is_staff: false,
    organization: null,
    invitations: 0,
    organizations: [{ slug: 'tern', name: 'Tern Logistics', role: 'owner' }],
  },
  csrf_token: 'csrf',
  features: { loopback_clusters: true, insecure_tls: false, practice: true },
}

let stream: ReadableStreamDefaultController | undefined

/** Sends an event on the organization's stream. */
export function announce(changes: Partial<Changes>): void {
  stream?.enqueue(new TextEncoder().encode(`event: changed\ndata: ${JSON.stringify(changes)}\n\n`))
}

const page = (results: JsonBodyType[]) => ({ results, next: null, previous: null })

export const protection: Protection = {
  backups: null,
  volume_backups: { state: 'unsupported', detail: '', schedule: '', last_at: null },
  failover: null,
  has_volumes: true,
  alert_channels: 0,
}

export const noOffer: ManagementOffer = {
  provider: 'acme',
  provider_name: 'Acme',
  is_offered: false,
  packages: [],
  availability_targets: {},
  consent: [],
}

/** Empty answers to the requests that many pages make. */
const always = [
  http.get('*/api/v1/auth/session/', () => HttpResponse.json(session as unknown as JsonBodyType)),
  http.get(
    '*/api/v1/organizations/:org/events/',
    () =>
      new HttpResponse(new ReadableStream({ start: (opened) => (stream = opened) }), {
        headers: { 'Content-Type': 'text/event-stream' },
      }),
  ),
  http.get('*/api/v1/auth/sign-up/', () => HttpResponse.json({ is_open: false, is_catalog_public: false })),
  http.get('*/api/v1/auth/sign-in/', () =>
    HttpResponse.json({ provider: null, requires_sso: false, factors: [], linking: null, failure: null }),
  ),
  http.get('*/api/v1/account/security/', () =>
    HttpResponse.json({ has_password: true, factors: [], recovery_codes_left: 0, providers: [] }),
  ),
  http.get('*/api/v1/providers/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/organizations/:org/projects/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/providers/:provider/installs/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/providers/:provider/adoption/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/providers/:provider/trends/', () =>
    HttpResponse.json({ weeks: [], open_support_requests: 0, unanswered_support_requests: 0 }),
  ),
  http.get('*/api/v1/status/trends/', () => HttpResponse.json({ days: [], health: {} })),
  http.get('*/api/v1/catalog/requests/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/services/:id/management/', () => HttpResponse.json({ offer: noOffer, grant: null })),
  http.get('*/api/v1/providers/:provider/packages/:name/management/', () => HttpResponse.json(noOffer)),
  http.get('*/api/v1/providers/:provider/incidents/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/providers/:provider/managed/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/services/:id/support/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/providers/:provider/packages/:name/prices/', () => HttpResponse.json(page([]))),
  http.get('*/packages/:name/estimate/', () => HttpResponse.json({ plans: [] })),
  http.get('*/api/v1/:kind/:id/estimate/', () => HttpResponse.json({ has_prices: false, price: null })),
  http.get('*/api/v1/providers/:provider/customers/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/organizations/:org/statements/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/providers/:provider/jobs/', () => HttpResponse.json(page([]))),
  http.get('*/packages/:name/channels/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/services/:id/protection/', () => HttpResponse.json(protection)),
  http.get('*/api/v1/organizations/:org/backup-storage/', () =>
    HttpResponse.json({ endpoint: 'https://s3.example.com', bucket: 'copies', region: '' }),
  ),
  http.get('*/api/v1/services/:id/copies/', () => HttpResponse.json({ refusal: '', results: [], change: null })),
  http.post('*/api/v1/services/:id/volume-backups/restore/plan/', () => HttpResponse.json({ replaced: [], notes: [] })),
  http.get('*/api/v1/services/:id/import/', () =>
    HttpResponse.json({
      schemes: [],
      takes_files: false,
      excludes_schemas: false,
      refusal: 'It imports nothing.',
      latest: null,
    }),
  ),
  http.get('*/api/v1/organizations/:org/clusters/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/services/:id/pages/', () => HttpResponse.json({ results: [], refusal: '' })),
  http.get('*/api/v1/services/:id/connect/', () =>
    HttpResponse.json({ endpoints: [], credential_keys: [], snippets: [] }),
  ),
  http.get('*/api/v1/organizations/:org/stacks/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/organizations/:org/channels/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/catalog/packages/', () =>
    HttpResponse.json({ ...page([]), facets: { badges: [], categories: [] }, did_you_mean: null }),
  ),
  http.get('*/api/v1/services/:id/reports/', () => HttpResponse.json({ results: [] })),
  http.get('*/api/v1/services/:id/public/', () => HttpResponse.json({ is_offered: false, is_clear_text: false })),
  http.get('*/api/v1/services/:id/standbys/', () => HttpResponse.json({ is_offered: false, refusal: '', results: [] })),
  http.get('*/api/v1/services/:id/major-upgrade/', () =>
    HttpResponse.json({ upgrade: null, rollback: null, needs_package: '', warnings: [] }),
  ),
  http.get('*/api/v1/services/:id/right-sizing/', () =>
    HttpResponse.json({ state: 'not_available', detail: 'There is no advice.', results: [], values: {} }),
  ),
  http.get('*/api/v1/services/:id/history/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/services/:id/alert-rules/', () => HttpResponse.json({ state: 'none', detail: '', rules: [] })),
  http.get('*/api/v1/services/:id/timeline/', () => HttpResponse.json(problem('x', 'No events', ''), { status: 502 })),
  http.get('*/api/v1/services/:id/policies/', () =>
    HttpResponse.json({ pause: null, policies: [], overrides: [], actions: [], options: {} }),
  ),
  http.get('*/api/v1/services/:id/healing/', () => HttpResponse.json({ differences: [], signs: [], unchecked: [] })),
  http.get('*/api/v1/:scope/:id/automation/', () => HttpResponse.json({ paused: false, pause: null })),
  http.get('*/api/v1/services/:id/updates/', () =>
    HttpResponse.json({ automatic: false, window: null, allowed_by: null, problem: '', last: null }),
  ),
  http.get('*/api/v1/organizations/:org/services/totals/', () =>
    HttpResponse.json({ clusters: [], packages: [], namespaces: [], labels: [] }),
  ),
  http.get('*/api/v1/organizations/:org/services/summaries/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/organizations/:org/projects/suggestions/', () => HttpResponse.json({ results: [] })),
  http.get('*/api/v1/organizations/:org/repositories/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/organizations/:org/package-shares/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/organizations/:org/build-settings/', () => HttpResponse.json({ registry: '', services: [] })),
  http.get('*/api/v1/organizations/:org/members/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/organizations/:org/alerts/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/organizations/:org/operations/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/organizations/:org/mutes/', () => HttpResponse.json(page([]))),
  http.get('*/api/v1/organizations/:org/verifications/', () => HttpResponse.json({ results: [], next: null })),
  http.get('*/api/v1/clusters/:id/monitoring/', () =>
    HttpResponse.json({
      state: 'not_installed',
      detail: '',
      service: null,
      endpoint: null,
      found: [],
      operation: null,
    }),
  ),
  http.get('*/api/v1/services/:id/metrics/', () =>
    HttpResponse.json(problem('cluster.unreachable', 'The cluster cannot be reached', ''), { status: 502 }),
  ),
  http.get('*/api/v1/organizations/:org/attention/', () =>
    HttpResponse.json({ results: [], has_dismissed: false, first_steps: { has_cluster: false } }),
  ),
  http.get('*/api/v1/organizations/:org/overview/', () =>
    HttpResponse.json({
      needs_attention: [],
      recent: [],
      counts: { healthy: 0, progressing: 0, degraded: 0, failed: 0, suspended: 0, unknown: 0 },
    }),
  ),
]

/** The operations that mocks of the running test have started with 202. Unless it declares them, they keep loading. */
export const startedOperations = new Set<string>()

/** The requests of the running test that no mock has answered. Any of them fails the test. */
export const unanswered = new Set<string>()

const handlers = [
  ...always,
  http.get('*/api/v1/operations/:id/*', async ({ params }) => {
    if (startedOperations.has(String(params.id))) await delay('infinite')
  }),
  http.all('*', ({ request }) => {
    if (!request.signal.aborted) unanswered.add(`${request.method} ${new URL(request.url).pathname}`)
    return HttpResponse.error()
  }),
]

/**
 * It answers in place of `fetch`. `setupServer` would put Node's HTTP client on simulated sockets in between, which the
 * app never uses, and whose errors no test can catch.
 */
export const server = defineNetwork({
  // @ts-expect-error the package's builds for browsers and for Node each declare the class Interceptor
  sources: [new InterceptorSource({ interceptors: [new FetchInterceptor(), new WebSocketInterceptor()] })],
  handlers,
  onUnhandledFrame: 'error',
  context: { quiet: true },
})

export interface Call {
  url: URL
  body: unknown
  headers: Headers
}

/** Mocks `method path`; returns the recorded calls. `path` starts after /api/v1/. */
export function answer(
  method: 'get' | 'post' | 'put' | 'patch' | 'delete',
  path: string,
  body: unknown,
  status = 200,
): Call[] {
  const calls: Call[] = []
  server.use(
    http[method](`*/api/v1/${path}`, async ({ request }) => {
      const text = await request.text()
      calls.push({ url: new URL(request.url), body: text ? JSON.parse(text) : null, headers: request.headers })
      if (status === 204) return new HttpResponse(null, { status })
      const type = status >= 400 ? 'application/problem+json' : 'application/json'
      const content = typeof body === 'function' ? body(calls.at(-1)) : body
      if (status === 202) startedOperations.add(content?.id)
      return new HttpResponse(JSON.stringify(content), { status, headers: { 'Content-Type': type } })
    }),
  )
  return calls
}

/** Never answers a GET of `path`: for a page that a test only leads to. */
export function keepLoading(path: string): void {
  server.use(http.get(`*/api/v1/${path}`, () => delay('infinite')))
}

/** A page of results, as list endpoints return it. */
export const listOf = (results: unknown[]) => ({ results, next: null, previous: null })

/** Problem details. */
export const problem = (code: string, title: string, detail: string, fields?: Record<string, string[]>) => ({
  type: `/docs/errors#${code}`,
  code,
  title,
  detail,
  fields,
})
