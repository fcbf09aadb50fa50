/** The current user's name and time zone. */
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import { asProblem } from '../../../api/client'
import { Button } from '../../../components/button'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { toast } from '../../../components/toasts'
import { useChangeAccount } from '../../../lib/account'
import { useMe } from '../../../lib/session'
import { localTimeZone, timeZones } from '../../../lib/time-zones'

export function ProfileCard(): ReactElement {
  const me = useMe()
  const change = useChangeAccount()
  const zoneId = useId()
  const [openedName, setOpenedName] = useState(me.name)
  const [name, setName] = useState(openedName)
  const [chosenZone, setZone] = useState('')
  const zone = chosenZone || me.time_zone || localTimeZone()
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const form = { opened: { name: openedName, time_zone: me.time_zone }, body: { name: name.trim(), time_zone: zone } }
    change.mutate(form, {
      onSuccess: (saved) => {
        setOpenedName(saved.name)
        toast('Your account was changed.')
      },
    })
  }
  return (
    <section className="card" aria-labelledby="you-head">
      <header>
        <h2 id="you-head">Profile</h2>
      </header>
      <form className="pad stack" onSubmit={submit}>
        <div className="fields">
          <Field
            label="Name"
            value={name}
            maxLength={120}
            autoComplete="name"
            onChange={(event) => setName(event.target.value)}
            errors={change.error ? asProblem(change.error).fields.name : undefined}
          />
          <div className="field">
            <label htmlFor={zoneId}>Time zone</label>
            <select className="in" id={zoneId} value={zone} onChange={(event) => setZone(event.target.value)}>
              {timeZones(zone).map((each) => (
                <option key={each}>{each}</option>
              ))}
            </select>
            <span className="help">Used for your quiet hours.</span>
          </div>
        </div>
        {change.error ? <ProblemPanel problem={change.error} alert /> : null}
        <Button type="submit" busy={change.isPending} disabled={name.trim() === me.name && zone === me.time_zone}>
          Save
        </Button>
      </form>
    </section>
  )
}
