/** A checkbox with its label, and a remark in small print. */
import type { ReactElement } from 'react'

export function CheckRow(props: {
  label: string
  remark?: string
  isOn: boolean
  set: (isOn: boolean) => void
}): ReactElement {
  return (
    <label className="row nowrap-row">
      <input type="checkbox" checked={props.isOn} onChange={(event) => props.set(event.target.checked)} />
      <span className="break">
        {props.label} {props.remark && <span className="small dim">{props.remark}</span>}
      </span>
    </label>
  )
}
