/** The fields of a maintenance window; `readWindow` reads them from their form. */
import { type ReactElement, useId } from 'react'
import type { UpdateWindow } from '../api/types'
import { days, defaultWindow } from '../lib/maintenance-window'
import { Field } from './field'

export function readWindow(data: FormData): UpdateWindow {
  const text = (name: string) => String(data.get(name) ?? '').trim()
  return {
    days: data.getAll('days') as UpdateWindow['days'],
    from: text('from'),
    to: text('to'),
    time_zone: text('zone'),
  }
}

export const windowFieldNames = ['window.days', 'window.from', 'window.to', 'window.time_zone']

export function WindowFields({
  saved,
  errors,
}: {
  saved: UpdateWindow | null
  errors: Record<string, string[]>
}): ReactElement {
  const id = useId()
  const before = saved ?? defaultWindow()
  return (
    <>
      <div className="field" role="group" aria-labelledby={id}>
        <b id={id}>Days</b>
        <div className="row" style={{ flexWrap: 'wrap' }}>
          {days.map(([day, name]) => (
            <label className="row" key={day}>
              <input type="checkbox" name="days" value={day} defaultChecked={before.days.includes(day)} />
              <span>{name}</span>
            </label>
          ))}
        </div>
        {errors['window.days'] && (
          <p className="small v-failed" role="alert">
            Choose at least one day.
          </p>
        )}
      </div>
      <Field label="From" name="from" type="time" required defaultValue={before.from} errors={errors['window.from']} />
      <Field
        label="To"
        name="to"
        type="time"
        required
        defaultValue={before.to}
        help="A window that crosses midnight belongs to the day on which it starts."
        errors={errors['window.to']}
      />
      <Field
        label="Time zone"
        name="zone"
        required
        defaultValue={before.time_zone}
        errors={errors['window.time_zone']}
      />
    </>
  )
}
