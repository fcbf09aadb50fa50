/** An endpoint address; a link if it is a web page. */
import type { ReactElement } from 'react'
import type { EndpointLine } from '../rules/connect'

export function EndpointAddress({ line, className }: { line: EndpointLine; className: string }): ReactElement {
  if (!line.url) return <code className={className}>{line.address}</code>
  return (
    <a className={className} href={line.url} target="_blank" rel="noopener noreferrer">
      {line.url}
    </a>
  )
}
