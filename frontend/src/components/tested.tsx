/** A badge for something that a version of a package has passed the test for. */
import type { ReactElement } from 'react'
import { Icon } from './icon'

export function Tested({ promise }: { promise: string }): ReactElement {
  return (
    <span className="tag">
      <Icon name="check" />
      {promise}
    </span>
  )
}
