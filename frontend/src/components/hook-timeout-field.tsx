/** The timeout for each hook of a chart. */
import { type ReactElement, useId } from 'react'
import { hookTimeoutError } from '../lib/hook-timeout'

export function HookTimeoutField({
  value,
  whenEmpty,
  onChange,
}: {
  value: string
  /** Explains which timeout applies when the field is empty. */
  whenEmpty: string
  onChange: (text: string) => void
}): ReactElement {
  const id = useId()
  const error = hookTimeoutError(value)
  return (
    <div className={`field${error ? ' err' : ''}`}>
      <label htmlFor={id}>Hook timeout in seconds</label>
      <input
        className="in"
        id={id}
        value={value}
        inputMode="numeric"
        autoComplete="off"
        aria-describedby={`${id}-help`}
        aria-invalid={Boolean(error) || undefined}
        onChange={(event) => onChange(event.target.value)}
      />
      <span className="help" id={`${id}-help`}>
        {error ?? `How long each hook of the chart, such as a migration, may run. ${whenEmpty}`}
      </span>
    </div>
  )
}
