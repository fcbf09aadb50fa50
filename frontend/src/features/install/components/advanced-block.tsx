/** All but the three fields. It is collapsed until the user opens it, or something in it needs them. */
import { type ReactElement, type ReactNode, useState } from 'react'
import { Icon } from '../../../components/icon'

/** The state of a fold that opens by itself when a reason appears, and stays open once that is gone. */
export function useFold(hasReason: boolean): [boolean, (isOpen: boolean) => void] {
  const [isOpen, setOpen] = useState(false)
  const [hadReason, setHadReason] = useState(false)
  if (hasReason !== hadReason) {
    setHadReason(hasReason)
    if (hasReason) setOpen(true)
  }
  return [isOpen, setOpen]
}

export function AdvancedBlock(props: {
  fold: ReturnType<typeof useFold>
  /** The first things in it. */
  contents: string[]
  children: ReactNode
}): ReactElement {
  const [isOpen, setOpen] = props.fold
  return (
    <details className="more advanced" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <Icon name="right" className="chev" />
        <span className="nowrap">Advanced settings</span>
        <span className="end">{props.contents.join(', ')}, …</span>
      </summary>
      <div>{props.children}</div>
    </details>
  )
}
