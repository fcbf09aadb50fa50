import { HttpResponse, http } from 'msw'
import { expect, test } from 'vitest'
import { answer, problem, server } from '../test/server'
import { api, apiUrl, asProblem, clearResponseCache, nextCursor, Problem, unexpectedResponse } from './client'

test('empty query values are left out', () => {
  const query = { q: ['a b', 'c'], cursor: '', limit: 5, cluster: [], sort: undefined }
  expect(apiUrl('/organizations/{org}/services/', { path: { org: 'a/b' }, query })).toBe(
    '/api/v1/organizations/a%2Fb/services/?q=a%20b&q=c&limit=5',
  )
})

test('an unchanged response is revalidated by its ETag and read from the cache', async () => {
  const tags: (string | null)[] = []
  let version = 1
  server.use(
    http.get('*/api/v1/organizations/', ({ request }) => {
      tags.push(request.headers.get('If-None-Match'))
      const tag = `W/"${version}"`
      return tags.at(-1) === tag
        ? new HttpResponse(null, { status: 304 })
        : HttpResponse.json({ version }, { headers: { ETag: tag } })
    }),
  )
  expect([await api.get('/organizations/', {}), await api.get('/organizations/', {})]).toEqual([
    { version: 1 },
    { version: 1 },
  ])
  version = 2
  expect(await api.get('/organizations/', {})).toEqual({ version: 2 })
  clearResponseCache()
  await api.get('/organizations/', {})
  expect(tags).toEqual([null, 'W/"1"', 'W/"1"', null])
})

test('a POST carries the CSRF token and an idempotency key', async () => {
  // biome-ignore lint/suspicious/noDocumentCookie: the client reads document.cookie, which every browser has
  document.cookie = 'csrftoken=abc123'
  const calls = answer('post', 'organizations/', { id: 1 }, 201)
  await api.post('/organizations/', { body: { name: 'Tern' }, idempotencyKey: 'same' })
  await api.post('/organizations/', { body: { name: 'Tern' }, idempotencyKey: 'same' })
  expect(calls.map((call) => call.headers.get('Idempotency-Key'))).toEqual(['same', 'same'])
  expect(calls[0]?.headers.get('X-CSRFToken')).toBe('abc123')
})

test('a request that is still in progress is retried with the same idempotency key', async () => {
  const keys: (string | null)[] = []
  server.use(
    http.post('*/api/v1/organizations/', ({ request }) => {
      keys.push(request.headers.get('Idempotency-Key'))
      return keys.length < 3
        ? HttpResponse.json(problem('idempotency.in_flight', 'The same request is at work', ''), {
            status: 409,
            headers: { 'Content-Type': 'application/problem+json' },
          })
        : HttpResponse.json({ id: 1 }, { status: 202 })
    }),
  )
  expect(await api.post('/organizations/', { body: { name: 'Tern' } })).toEqual({ id: 1 })
  expect(new Set(keys).size).toBe(1)
  expect(keys).toHaveLength(3)
})

test('problem details become a Problem with its fields', async () => {
  answer('get', 'organizations/', problem('thing.bad', 'The thing is bad', 'Because.', { name: ['Too long.'] }), 400)
  await expect(api.get('/organizations/', {})).rejects.toMatchObject({
    status: 400,
    code: 'thing.bad',
    title: 'The thing is bad',
    fields: { name: ['Too long.'] },
  })
})

test('a non-problem error response and a network error become readable Problems', async () => {
  server.use(
    http.get(
      '*/api/v1/status/',
      () => new HttpResponse('<h1>502</h1>', { status: 502, headers: { 'Content-Type': 'text/html' } }),
    ),
  )
  await expect(api.get('/status/', {})).rejects.toMatchObject({
    code: 'portal.unavailable',
    title: unexpectedResponse,
  })
  server.use(http.get('*/api/v1/account/', () => HttpResponse.error()))
  await expect(api.get('/account/', {})).rejects.toMatchObject({ code: 'portal.unreachable' })
})

test('204 resolves to undefined, and a thrown error becomes a Problem', async () => {
  answer('delete', 'mutes/1/', null, 204)
  expect(await api.delete('/mutes/{id}/', { path: { id: '1' } })).toBeUndefined()
  expect(asProblem(new Error('boom'))).toBeInstanceOf(Problem)
})

test('the cursor of the next page is read from its URL', () => {
  expect(nextCursor({ next: 'http://portal/api/v1/services/?limit=5&cursor=x%3D' })).toBe('x=')
  expect(nextCursor({ next: null })).toBeNull()
})

test('an edit sends the version that it is based on', async () => {
  const calls = answer('patch', 'services/s1/', {}, 202)
  await api.patch('/services/{id}/', { path: { id: 's1' }, body: { plan: 'small' }, seen: 7 })
  expect(calls.map((call) => [call.headers.get('If-Match'), call.body])).toEqual([['"7"', { plan: 'small' }]])
})
