/** The versions that a repository lists and the portal does not offer, each with the reason. */
import type { ReactElement } from 'react'
import type { RepositoryReport } from '../../../api/types'
import { Icon } from '../../../components/icon'
import { repositoryTexts } from '../rules/texts'

export function Refusals({ report }: { report: RepositoryReport }): ReactElement | null {
  if (report.refusals.length === 0) return null
  return (
    <details className="small">
      <summary>
        <Icon name="right" className="chev" />
        {repositoryTexts.notOffered(report.refused)}
      </summary>
      <ul className="break">
        {report.refusals.map((each) => (
          <li key={`${each.package} ${each.version}`}>
            <b>
              {each.package} {each.version}
            </b>{' '}
            <span className="dim">{each.detail}</span>
          </li>
        ))}
        {report.refused > report.refusals.length && <li>and {report.refused - report.refusals.length} more</li>}
      </ul>
    </details>
  )
}
