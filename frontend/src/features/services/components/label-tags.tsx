/** A service's labels; each links to the services that have it. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { labelFilter, labelText } from '../../../lib/labels'

export function LabelTags({ labels, org }: { labels: Record<string, string>; org: string }): ReactElement | null {
  const all = Object.entries(labels)
  if (all.length === 0) return null
  return (
    <span className="label-tags">
      {all.map(([name, value]) => (
        <Link
          key={name}
          className="tag"
          to="/o/$org/services"
          params={{ org }}
          search={{ label: labelFilter(name, value) }}
        >
          {labelText(name, value)}
        </Link>
      ))}
    </span>
  )
}
