/** A chart's findings, by file and line. */
import type { ReactElement } from 'react'
import type { Upload } from '../../../api/types'
import { VerdictIcon } from '../../../components/icon'

export function Findings({ upload }: { upload: Upload }): ReactElement | null {
  if (upload.findings.length === 0) return null
  return (
    <ul className="ticks" aria-label="Findings">
      {upload.findings.map((one) => (
        <li key={`${one.file}:${one.line}:${one.message}`}>
          <VerdictIcon
            verdict={one.level === 'error' ? 'failed' : 'degraded'}
            label={one.level === 'error' ? 'Error' : 'Warning'}
          />
          <div className="grow break">
            {one.message}
            {one.file && (
              <code className="small faint block-line">
                {one.file}
                {one.line ? `:${one.line}` : ''}
              </code>
            )}
          </div>
        </li>
      ))}
    </ul>
  )
}
