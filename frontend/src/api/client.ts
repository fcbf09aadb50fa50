/** The only API client: session cookie, CSRF token, problem details, idempotency keys. */

import type { ProblemDetails } from './types'

export const unexpectedResponse = 'Unexpected response from Anywhere'

const base = '/api/v1/'

/** An API error response or a network failure. `fields` maps dotted paths to messages. */
export class Problem extends Error {
  readonly status: number
  readonly code: string
  readonly title: string
  readonly detail: string
  readonly fields: Record<string, string[]>
  readonly operation: string | null
  /** The full response body, for fields that only some error codes have. */
  readonly more: Record<string, unknown>

  constructor(details: ProblemDetails, more: Record<string, unknown> = {}) {
    super(details.title)
    this.name = 'Problem'
    this.status = details.status
    this.code = details.code
    this.title = details.title
    this.detail = details.detail
    this.fields = details.fields ?? {}
    this.operation = details.operation ?? null
    this.more = more
  }
}

type QueryValue = string | number | boolean | null | undefined | string[]
export interface CallOptions {
  query?: Record<string, QueryValue>
  body?: unknown
  signal?: AbortSignal
  /** The same key means the same submission: reuse it until the form changes. */
  idempotencyKey?: string
  /** The last seen generation of the service: the request is rejected if it has changed since. */
  seen?: number | null
  /** The last seen ETag, for resources without a generation; works like `seen`. */
  tag?: string
}

/** A new key for one user action. */
export function newIdempotencyKey(): string {
  if (typeof crypto.randomUUID === 'function') return crypto.randomUUID()
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, '0')).join('')
}

/** The API URL for `path` and its query; empty values are omitted, and a list repeats its parameter. */
export function apiUrl(path: string, query: Record<string, QueryValue> = {}): string {
  const search = new URLSearchParams()
  for (const [key, value] of Object.entries(query)) {
    if (Array.isArray(value)) for (const each of value) search.append(key, each)
    else if (value !== undefined && value !== null && value !== '') search.set(key, String(value))
  }
  const text = search.toString()
  return base + path.replace(/^\//, '') + (text ? `?${text}` : '')
}

function csrfToken(): string {
  return /(?:^|;\s*)csrftoken=([^;]+)/.exec(document.cookie)?.[1] ?? ''
}

/** Converts an error response to a Problem. */
export async function toProblem(response: Response): Promise<Problem> {
  const type = response.headers.get('content-type') ?? ''
  if (type.includes('json')) {
    const body = (await response.json().catch(() => null)) as Partial<ProblemDetails> | null
    if (body && typeof body.code === 'string') {
      return new Problem(
        {
          title: body.title || body.detail || 'The request was refused',
          detail: body.detail ?? '',
          code: body.code,
          status: response.status,
          fields: body.fields,
          operation: body.operation,
        },
        body as Record<string, unknown>,
      )
    }
  }
  const isServerFault = response.status >= 500
  const reassurance = isServerFault ? ' Your services keep running.' : ''
  return new Problem({
    status: response.status,
    code: isServerFault ? 'portal.unavailable' : 'portal.unexpected_answer',
    title: isServerFault ? unexpectedResponse : 'The request was refused',
    detail: `The server responded with status ${response.status}.${reassurance}`,
  })
}

/** Retry count and delay for a request that the server is still processing. */
const retries = { times: 20, ms: 500 }

/** Sends a request. A duplicate, e.g. from a double click, shares the response of the first. */
async function call<T>(method: string, path: string, options: CallOptions = {}): Promise<T> {
  const sent =
    method === 'POST' || method === 'PATCH'
      ? { ...options, idempotencyKey: options.idempotencyKey ?? newIdempotencyKey() }
      : options
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await callOnce<T>(method, path, sent)
    } catch (error) {
      if (!(error instanceof Problem) || error.code !== 'idempotency.in_flight' || attempt === retries.times)
        throw error
      await new Promise((resolve) => setTimeout(resolve, retries.ms))
      sent.signal?.throwIfAborted()
    }
  }
}

interface Kept {
  tag: string
  answer: unknown
}
/** Recent responses with their ETags, for conditional requests. */
const kept = new Map<string, Kept>()
const mostKept = 60

/** Caches a response that has an ETag, evicting the oldest. */
function keep(url: string, tag: string | null, answer: unknown): void {
  kept.delete(url)
  if (!tag) return
  kept.set(url, { tag, answer })
  if (kept.size > mostKept) kept.delete(kept.keys().next().value ?? '')
}

/** The ETag of the last response to a GET. */
export const lastTag = (path: string): string | undefined => kept.get(apiUrl(path))?.tag

/** Clears all cached responses, so that the next user does not get them. */
export function clearResponseCache(): void {
  kept.clear()
}

async function callOnce<T>(method: string, path: string, options: CallOptions = {}): Promise<T> {
  const headers: Record<string, string> = { Accept: 'application/json' }
  if (options.body !== undefined) headers['Content-Type'] = 'application/json'
  if (method !== 'GET') headers['X-CSRFToken'] = csrfToken()
  if (options.idempotencyKey) headers['Idempotency-Key'] = options.idempotencyKey
  if (typeof options.seen === 'number') headers['If-Match'] = `"${options.seen}"`
  if (options.tag) headers['If-Match'] = options.tag
  const url = apiUrl(path, options.query)
  const before = method === 'GET' ? kept.get(url) : undefined
  if (before) headers['If-None-Match'] = before.tag
  let response: Response
  try {
    response = await fetch(url, {
      method,
      headers,
      credentials: 'same-origin',
      body: options.body === undefined ? undefined : JSON.stringify(options.body),
      signal: options.signal,
    })
  } catch (error) {
    if (error instanceof DOMException && error.name === 'AbortError') throw error
    throw new Problem({
      status: 0,
      code: 'portal.unreachable',
      title: 'Anywhere cannot be reached',
      detail: 'Check your network connection. Your services keep running.',
    })
  }
  if (before && response.status === 304) return before.answer as T
  if (response.status === 401) clearResponseCache()
  if (!response.ok) throw await toProblem(response)
  if (response.status === 204) return undefined as T
  const answer = (await response.json()) as T
  if (method === 'GET') keep(url, response.headers.get('ETag'), answer)
  return answer
}

/** An edit states the version it is based on, so that it cannot overwrite a concurrent edit. */
type EditOptions = CallOptions & ({ seen: number | null | undefined } | { tag: string | undefined })

export const api = {
  get: <T>(path: string, options?: CallOptions) => call<T>('GET', path, options),
  post: <T>(path: string, body: unknown = {}, options?: CallOptions) => call<T>('POST', path, { ...options, body }),
  put: <T>(path: string, body: unknown, options: EditOptions) => call<T>('PUT', path, { ...options, body }),
  patch: <T>(path: string, body: unknown, options: EditOptions) => call<T>('PATCH', path, { ...options, body }),
  delete: <T>(path: string, body?: unknown, options?: CallOptions) => call<T>('DELETE', path, { ...options, body }),
}

/** Converts any thrown value to a Problem. */
export function asProblem(error: unknown): Problem {
  if (error instanceof Problem) return error
  return new Problem({
    status: 0,
    code: 'portal.browser_error',
    title: 'This page stopped working',
    detail: error instanceof Error ? error.message : String(error),
  })
}

/** A one-line message for any thrown value: the problem's detail, or its title when it has none. */
export function errorMessage(error: unknown): string {
  const problem = asProblem(error)
  return problem.detail || problem.title
}

/** The path of a list's next page, as `api.get` takes it; null at the end. */
export function nextPath(next: string | null): string | null {
  if (!next) return null
  const url = new URL(next, window.location.origin)
  return url.pathname.replace(/^\/api\/v1\//, '') + url.search
}
