/** The only API client, typed by the OpenAPI description: CSRF token, problem details, idempotency keys, ETags. */

import createClient, {
  type Client,
  type ClientPathsWithMethod,
  createFinalURL,
  createQuerySerializer,
  defaultPathSerializer,
  type FetchResponse,
  type RequestBodyOption,
} from 'openapi-fetch'
import type { paths } from './generated'
import type { Parsed, ProblemDetails } from './types'

export const unexpectedResponse = 'Unexpected response from Anywhere'

const base = '/api/v1'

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

type Paths = { [Url in keyof paths as Url extends `${typeof base}${infer Rest}` ? Rest : never]: paths[Url] }
export type Method = 'get' | 'post' | 'put' | 'patch' | 'delete'
/** The paths that have this method. */
export type Route<M extends Method> = ClientPathsWithMethod<Client<Paths>, M>
type Endpoint<M extends Method, R extends Route<M>> = NonNullable<Paths[R][M]>
type Params<M extends Method, R extends Route<M>> = Pick<Endpoint<M, R>['parameters'], 'path' | 'query'>
/** The query parameters of a GET. */
export type Query<R extends Route<'get'>> = NonNullable<Params<'get', R>['query']>
/** The path parameters, query and body of a request. */
export type Input<M extends Method, R extends Route<M>> = Params<M, R> & RequestBodyOption<Endpoint<M, R>>
/** The body of a successful response. */
export type Output<M extends Method, R extends Route<M>> = Parsed<
  Extract<FetchResponse<Endpoint<M, R>, object, 'application/json'>, { data: unknown }>['data']
>

interface CallOptions {
  signal?: AbortSignal
  /** The same key means the same submission: reuse it until the form changes. */
  idempotencyKey?: string
  /** The last seen generation of the service: the request is rejected if it has changed since. */
  seen?: number | null
  /** The last seen ETag, for resources without a generation; works like `seen`. */
  tag?: string
}
/** An edit states the version it is based on, so that it cannot overwrite a concurrent edit. */
type EditOptions = CallOptions & ({ seen: number | null | undefined } | { tag: string | undefined })
type Call = CallOptions & { path?: Record<string, unknown>; query?: Record<string, unknown>; body?: unknown }

/** A new key for one user action. */
export function newIdempotencyKey(): string {
  if (typeof crypto.randomUUID === 'function') return crypto.randomUUID()
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, '0')).join('')
}

/** Empty values are omitted, and a list repeats its parameter. */
const querySerializer = (query: object) =>
  createQuerySerializer()(Object.fromEntries(Object.entries(query).filter(([, value]) => value !== '')))

const urlOf = (route: string, params: Call) =>
  createFinalURL(route, { baseUrl: base, params, querySerializer, pathSerializer: defaultPathSerializer })

/** The URL of a GET, for links and event streams. */
export const apiUrl: <R extends Route<'get'>>(route: R, params: Params<'get', R>) => string = urlOf

/** The URL of a WebSocket, which OpenAPI does not describe. */
export const socketUrl = (path: string, query: Call['query']): string =>
  window.location.origin.replace('http', 'ws') + urlOf(path, { query })

/** Filter values from the page's URL, where the API takes only a fixed set: the server refuses others. */
export const fromPageUrl = <T extends string>(values: string[]) => values as T[]

function csrfToken(): string {
  return /(?:^|;\s*)csrftoken=([^;]+)/.exec(document.cookie)?.[1] ?? ''
}

/** Converts the status and the parsed body of an error response to a Problem. */
export function toProblem(status: number, parsed: unknown): Problem {
  const body = parsed as Partial<ProblemDetails> | null | undefined
  if (typeof body?.code === 'string') {
    const title = body.title || body.detail || 'The request was refused'
    return new Problem({ ...body, title, detail: body.detail ?? '', code: body.code, status }, body)
  }
  const isServerFault = status >= 500
  const reassurance = isServerFault ? ' Your services keep running.' : ''
  return new Problem({
    status,
    code: isServerFault ? 'portal.unavailable' : 'portal.unexpected_answer',
    title: isServerFault ? unexpectedResponse : 'The request was refused',
    detail: `The server responded with status ${status}.${reassurance}`,
  })
}

/** Retry count and delay for a request that the server is still processing. */
const retries = { times: 20, ms: 500 }

/** Sends a request. A duplicate, e.g. from a double click, shares the response of the first. */
async function call(method: Method, route: string, options: Call): Promise<unknown> {
  const sent =
    method === 'post' || method === 'patch'
      ? { ...options, body: options.body ?? {}, idempotencyKey: options.idempotencyKey ?? newIdempotencyKey() }
      : options
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await callOnce(method, route, sent)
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
export const lastTag = (url: string): string | undefined => kept.get(url)?.tag

/** Clears all cached responses, so that the next user does not get them. */
export function clearResponseCache(): void {
  kept.clear()
}

/** `api` checks each call against the description; below it, any route will do. */
type AnyPaths = Record<string, Record<Method, { requestBody?: { content: { 'application/json': unknown } } }>>
const client = createClient<AnyPaths>({
  querySerializer,
  fetch: (request) =>
    fetch(request).catch((error: unknown) => {
      if (request.signal.aborted) throw error
      throw new Problem({
        status: 0,
        code: 'portal.unreachable',
        title: 'Anywhere cannot be reached',
        detail: 'Check your network connection. Your services keep running.',
      })
    }),
})

async function callOnce(method: Method, route: string, options: Call): Promise<unknown> {
  const { body, signal, idempotencyKey, seen, tag, ...params } = options
  const url = urlOf(route, params)
  const before = method === 'get' ? kept.get(url) : undefined
  const headers = {
    Accept: 'application/json',
    'X-CSRFToken': method === 'get' ? undefined : csrfToken(),
    'Idempotency-Key': idempotencyKey,
    'If-Match': tag ?? (typeof seen === 'number' ? `"${seen}"` : undefined),
    'If-None-Match': before?.tag,
  }
  const baseUrl = window.location.origin + base
  const { data, error, response } = await client.request(method, route, { baseUrl, params, headers, body, signal })
  if (before && response.status === 304) return before.answer
  if (response.status === 401) clearResponseCache()
  if (!response.ok) throw toProblem(response.status, error)
  if (method === 'get') keep(url, response.headers.get('ETag'), data)
  return data
}

const caller =
  <M extends Method, Options = CallOptions>(method: M) =>
  <R extends Route<M>>(route: R, options: Input<M, R> & Options) =>
    call(method, route, options as Call) as Promise<Output<M, R>>

/** Each call resolves to the response body, or throws a Problem. */
export const api = {
  get: caller('get'),
  post: caller('post'),
  put: caller<'put', EditOptions>('put'),
  patch: caller<'patch', EditOptions>('patch'),
  delete: caller('delete'),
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

/** The cursor of a list's next page; null at the end. */
export const nextCursor = ({ next }: { next: string | null }): string | null =>
  next ? new URL(next, window.location.origin).searchParams.get('cursor') : null
