/** Installs of a package by version, week by week. */
import type { CSSProperties, ReactElement } from 'react'
import type { Adoption } from '../../../api/types'
import { useNow } from '../../../components/time'
import { count, moment } from '../../../lib/format'
import { weekColumns } from '../rules/adoption'

const shaded = (shade: number, more?: Record<string, number>) => ({ '--shade': shade, ...more }) as CSSProperties

export function VersionWeeks({ adoption, versions }: { adoption: Adoption; versions: string[] }): ReactElement | null {
  const now = useNow()
  const columns = weekColumns(adoption, versions)
  if (columns.length < 2) return null
  const shades = new Map(columns.flatMap((column) => column.parts.map((part) => [part.shade, part.version])))
  return (
    <div className="weeks stack" style={{ '--gap': 'var(--aw-2)' }}>
      <h3>Versions over {columns.length} weeks</h3>
      <ol>
        {columns.map(({ at, installs, percent, parts }) => {
          const text = parts.map((part) => `${part.installs} on ${part.version}`).join(', ')
          const title = `${moment(at, now)}: ${count(installs, 'install')}${text && `, ${text}`}`
          return (
            <li key={at} title={title} style={{ '--p': `${percent}%` }}>
              <span className="vh">{title}</span>
              {parts.map(({ version, installs: number, shade }) => (
                <i key={version} data-shade={shade} style={shaded(shade, { '--n': number })} />
              ))}
            </li>
          )
        })}
      </ol>
      <p className="key row small dim" aria-hidden>
        {[...shades]
          .sort(([one], [other]) => one - other)
          .map(([shade, version]) => (
            <span key={shade}>
              <i data-shade={shade} style={shaded(shade)} /> {version}
            </span>
          ))}
      </p>
    </div>
  )
}
