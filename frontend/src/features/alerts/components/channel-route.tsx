/** Which alerts a channel gets, and its quiet hours. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useId } from 'react'
import { Field } from '../../../components/field'
import { FilterMenu } from '../../../components/filter-menu'
import { labelFilter, labelsOf, labelText } from '../../../lib/labels'
import { membersQuery } from '../../../lib/members'
import { totalsQuery } from '../../../lib/services'
import { useMe } from '../../../lib/session'
import { severities, severityLabels } from '../../../lib/severities'
import { timeZones } from '../../../lib/time-zones'
import type { ChannelForm } from '../rules/channel'

type Change = (part: Partial<ChannelForm>) => void

function Severities({ form, errors, change }: { form: ChannelForm; errors?: string[]; change: Change }): ReactElement {
  const id = useId()
  return (
    <div className={`field${errors ? ' err' : ''}`} role="group" aria-labelledby={id}>
      <span className="lab" id={id}>
        Severity
      </span>
      <div className="row">
        {severities.map((severity) => (
          <label key={severity} className="row tight">
            <input
              type="checkbox"
              checked={form.severities.includes(severity)}
              onChange={(event) =>
                change({
                  severities: severities.filter((each) =>
                    each === severity ? event.target.checked : form.severities.includes(each),
                  ),
                })
              }
            />
            {severityLabels[severity]}
          </label>
        ))}
      </div>
      <span className="help">{errors?.join(' ')}</span>
    </div>
  )
}

function QuietHoursFields(props: { org: string; form: ChannelForm; errors?: string[]; change: Change }): ReactElement {
  const { org, form, errors, change } = props
  const { quiet } = form
  const me = useMe()
  const members = useQuery({ ...membersQuery(org), enabled: quiet !== null }).data ?? []
  const people = new Set([me.email, quiet?.person ?? me.email, ...members.map(({ email }) => email)])
  const id = useId()
  return (
    <>
      <label className="switch">
        <input
          type="checkbox"
          // biome-ignore lint/a11y/useAriaPropsForRole: a native checkbox exposes its checked state
          role="switch"
          checked={quiet !== null}
          onChange={(event) =>
            change({
              quiet: event.target.checked ? { from: '22:00', to: '07:00', person: me.email } : null,
            })
          }
        />
        <span>
          Quiet hours<p>Critical alerts are sent at any time; others wait until the quiet hours end.</p>
        </span>
      </label>
      {quiet && (
        <div className="fields">
          <Field
            label="From"
            type="time"
            required
            value={quiet.from}
            onChange={(event) => change({ quiet: { ...quiet, from: event.target.value } })}
          />
          <Field
            label="To"
            type="time"
            required
            value={quiet.to}
            onChange={(event) => change({ quiet: { ...quiet, to: event.target.value } })}
          />
          <div className={`field${errors ? ' err' : ''}`}>
            <label htmlFor={id}>Time zone</label>
            <select
              className="in"
              id={id}
              value={quiet.person ?? quiet.time_zone}
              onChange={({ target: { value } }) => {
                const whose = people.has(value) ? { person: value } : { time_zone: value }
                change({ quiet: { from: quiet.from, to: quiet.to, ...whose } })
              }}
            >
              <optgroup label="A person’s time zone">
                {[...people].map((email) => (
                  <option key={email} value={email}>
                    {email === me.email ? `Yours (${me.time_zone})` : `Time zone of ${email}`}
                  </option>
                ))}
              </optgroup>
              <optgroup label="Fixed">
                {timeZones(quiet.time_zone ?? 'UTC').map((zone) => (
                  <option key={zone}>{zone}</option>
                ))}
              </optgroup>
            </select>
            <span className="help">{errors?.join(' ')}</span>
          </div>
        </div>
      )}
    </>
  )
}

export function ChannelRoute({
  org,
  form,
  errors,
  change,
}: {
  org: string
  form: ChannelForm
  errors: Record<string, string[]>
  change: Change
}): ReactElement {
  const totals = useQuery(totalsQuery(org)).data
  const wanted = Object.entries(form.labels).map(([name, value]) => labelFilter(name, value))
  return (
    <>
      <Severities form={form} errors={errors.severities} change={change} />
      <div className="field" role="group" aria-label="Clusters, packages and labels">
        <div className="row">
          <FilterMenu
            label="Clusters"
            options={(totals?.clusters ?? []).map(({ id, name }) => ({ value: id, label: name }))}
            chosen={form.clusters}
            onChange={(clusters) => change({ clusters })}
          />
          <FilterMenu
            label="Packages"
            options={(totals?.packages ?? []).map(({ name, title }) => ({ value: name, label: title }))}
            chosen={form.packages}
            onChange={(packages) => change({ packages })}
          />
          <FilterMenu
            label="Labels"
            options={(totals?.labels ?? []).map(({ name, value }) => ({
              value: labelFilter(name, value),
              label: labelText(name, value),
            }))}
            none="No service has a label yet."
            chosen={wanted}
            onChange={(chosen) => change({ labels: labelsOf(chosen) })}
          />
        </div>
        <span className="help">Select none to receive all alerts. A service must have every selected label.</span>
      </div>
      <QuietHoursFields org={org} errors={errors['quiet_hours.person']} form={form} change={change} />
    </>
  )
}
