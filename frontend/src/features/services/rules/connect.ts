/** Connect page data: endpoint labels, ordered snippets, and the keys to mask. */
import type { Connection, Endpoint } from '../../../api/types'
import { titleFromKey } from '../../../lib/form/fields'
import { credentialTexts, serviceTexts } from './texts'

export interface EndpointLine {
  key: string
  title: string
  address: string
  /** The URL to open; empty if there is no web page. */
  url: string
}
export interface Snippet {
  id: string
  title: string
  language: string
  text: string
}

/** The address if it is a web URL, else empty: links never use another scheme. */
export function webAddress(url: string | undefined): string {
  const scheme = url && URL.canParse(url) ? new URL(url).protocol : ''
  return url && (scheme === 'https:' || scheme === 'http:') ? url : ''
}

/** "Internal address" with "host:port"; the name is added only if a scope has several endpoints. */
export function endpointLines(endpoints: Endpoint[]): EndpointLine[] {
  return endpoints.map((endpoint) => {
    const alone = endpoints.filter((other) => other.scope === endpoint.scope).length === 1
    const title = serviceTexts.addresses[endpoint.scope]
    return {
      key: `${endpoint.name}/${endpoint.scope}/${endpoint.host}/${endpoint.port}`,
      title: alone ? title : `${title} (${endpoint.name})`,
      address: endpoint.host.includes(':')
        ? `[${endpoint.host}]:${endpoint.port}`
        : `${endpoint.host}:${endpoint.port}`,
      url: webAddress(endpoint.url),
    }
  })
}

/** The package's snippets, then the port-forward command, which works from outside the cluster. */
export function snippets(connection: Pick<Connection, 'snippets' | 'port_forward'>): Snippet[] {
  const own = connection.snippets.filter((snippet) => snippet.text.trim() !== '')
  if (!connection.port_forward || own.some((snippet) => snippet.id === 'port-forward')) return own
  return [...own, { id: 'port-forward', title: 'Port-forward', language: 'shell', text: connection.port_forward }]
}

/** Whether a snippet uses an address that is only reachable inside the cluster. */
export const worksInside = ({ text }: Snippet, endpoints: Endpoint[]): boolean =>
  endpoints.some(({ scope, host }) => scope === 'inside' && text.includes(host))

/** Whether a snippet reads the password from the file `./password`. */
export const readsPasswordFile = ({ text }: Snippet): boolean => text.includes('./password')

/** The label of a credential key: "Password", "Connection string". */
export function credentialTitle(key: string): string {
  return credentialTexts[key] ?? titleFromKey(key.replace(/[_.-]+/g, ' ').trim())
}

/** The connection string, then the parts as users type them. Machine-only keys and the authority are omitted. */
export function credentialOrder(keys: string[]): string[] {
  const first = ['uri', 'username', 'user', 'password', 'database', 'host', 'port', 'jdbc-url']
  const place = (key: string) => (first.includes(key) ? first.indexOf(key) : first.length)
  return keys
    .filter((key) => !['type', 'provider', 'ca.crt'].includes(key))
    .sort((a, b) => place(a) - place(b) || a.localeCompare(b))
}
