/** What a version of a package was tested to do, on which plan, and what else one should know. */
import type { ReactElement } from 'react'
import type { PackageCard } from '../api/types'
import { Icon } from './icon'

export function Promises({ of }: { of: NonNullable<PackageCard['conformance']> }): ReactElement {
  return (
    <div className="promises">
      {of.promises.map((promise) => (
        <span key={promise} className="tag">
          <Icon name="check" />
          {promise}
        </span>
      ))}
      <small className="dim">{[`Tested by its provider on the plan ${of.plan_title}.`, ...of.caveats].join(' ')}</small>
    </div>
  )
}
