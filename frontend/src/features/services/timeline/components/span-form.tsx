/** A custom time range: two fields in the user's time zone. */
import { type FormEvent, type ReactElement, useState } from 'react'
import { Button } from '../../../../components/button'
import { toLocalField } from '../../../../lib/mutes'
import { timelineTexts } from '../rules/texts'
import { timeText } from '../rules/view'

const longest = 90 * 86_400_000

export function SpanForm({
  ends: [from, to],
  onSpan,
}: {
  ends: [number, number]
  onSpan: (from: string, to: string) => void
}): ReactElement {
  const [problem, setProblem] = useState('')
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const data = new FormData(event.currentTarget)
    const [begin = Number.NaN, end = Number.NaN] = ['from', 'to'].map((name) => Date.parse(String(data.get(name))))
    const wrong =
      Number.isNaN(begin) || Number.isNaN(end)
        ? 'Choose both times.'
        : begin >= Math.min(end, Date.now())
          ? timelineTexts.wrongOrder
          : end - begin > longest
            ? 'At most 90 days can be shown at once.'
            : ''
    setProblem(wrong)
    if (!wrong) onSpan(timeText(begin), timeText(end))
  }
  return (
    <form className="row span-form" onSubmit={submit} noValidate aria-label="Custom time range">
      <input
        className="in auto"
        type="datetime-local"
        name="from"
        aria-label="From"
        defaultValue={toLocalField(from)}
      />
      <span aria-hidden="true">–</span>
      <input className="in auto" type="datetime-local" name="to" aria-label="To" defaultValue={toLocalField(to)} />
      <Button type="submit">Show</Button>
      {problem && (
        <p className="bad-text small" role="alert">
          {problem}
        </p>
      )}
    </form>
  )
}
