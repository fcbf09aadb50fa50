/** The form of a schedule: what, and when. */
import { type ReactElement, useState } from 'react'
import { Field } from '../../../components/field'
import { localTimeZone, timeZones } from '../../../lib/time-zones'
import { type FieldsProps, type PolicyForm, SpecNumber, SpecSelect } from './form-parts'
import { automationTexts } from './rules/texts'
import { readWeekly, type Weekly, weekdays, weeklyCron } from './rules/weekly'

const titles: Record<string, string> = { scale: 'Scale', suspend: 'Suspend', resume: 'Resume' }
const workdays: Weekly = { time: '08:00', days: [1, 2, 3, 4, 5] }

export function Times(props: FieldsProps): ReactElement {
  const { spec, set, errors } = props
  const [weekly, setWeekly] = useState(readWeekly(String(spec.cron)))
  const change = (next: Weekly) => {
    setWeekly(next)
    set({ cron: weeklyCron(next) })
  }
  return (
    <>
      {weekly ? (
        <>
          <Field
            label="Time"
            type="time"
            required
            value={weekly.time}
            onChange={({ target }) => change({ ...weekly, time: target.value })}
          />
          <div className="field" role="group" aria-labelledby="schedule-days">
            <b id="schedule-days">Days</b>
            <div className="row" style={{ flexWrap: 'wrap' }}>
              {weekdays.map((name, index) => {
                const others = weekly.days.filter((day) => day !== index + 1)
                return (
                  <label className="row" key={name}>
                    <input
                      type="checkbox"
                      checked={others.length < weekly.days.length}
                      onChange={({ target }) =>
                        change({ ...weekly, days: target.checked ? [...others, index + 1] : others })
                      }
                    />
                    <span>{name}</span>
                  </label>
                )
              })}
            </div>
            {weekly.days.length === 0 && (
              <p className="small v-failed" role="alert">
                Choose at least one day.
              </p>
            )}
          </div>
        </>
      ) : (
        <Field
          label="Cron expression"
          required
          value={String(spec.cron)}
          help="Minute, hour, day, month, day of the week."
          errors={errors['spec.cron']}
          onChange={({ target }) => set({ cron: target.value })}
        />
      )}
      <label className="row">
        <input
          type="checkbox"
          checked={!weekly}
          onChange={({ target }) =>
            target.checked ? setWeekly(null) : change(readWeekly(String(spec.cron)) ?? workdays)
          }
        />
        <span>Write a cron expression</span>
      </label>
      <SpecSelect
        {...props}
        name="time_zone"
        label="Time zone"
        choices={timeZones(String(spec.time_zone)).map((zone) => [zone, zone])}
      />
    </>
  )
}

function Fields(props: FieldsProps): ReactElement {
  const { service, options, spec } = props
  const actions = options.actions as string[]
  return (
    <>
      <SpecSelect {...props} name="action" label="Action" choices={actions.map((one) => [one, titles[one] ?? one])} />
      {spec.action === 'scale' && service.scaling.length > 1 && (
        <SpecSelect
          {...props}
          name="component"
          label="Component"
          choices={service.scaling.map(({ component, title }) => [component, title])}
        />
      )}
      {spec.action === 'scale' && <SpecNumber {...props} name="replicas" label="Replicas" />}
      <Times {...props} />
    </>
  )
}

export const scheduleForm: PolicyForm = {
  kind: 'schedule',
  title: 'Schedules',
  purpose: automationTexts.noSchedules,
  add: 'Add a schedule',
  initial: ({ scaling: [part] }) => ({
    action: part ? 'scale' : 'suspend',
    component: part?.component ?? '',
    replicas: part?.replicas ?? null,
    cron: weeklyCron(workdays),
    time_zone: localTimeZone(),
  }),
  Fields,
}
