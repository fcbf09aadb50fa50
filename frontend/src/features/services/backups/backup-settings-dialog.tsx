/** Turns backups on or off, and sets their destination and schedule: it fills in the values that the package names. */
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import type { BackupSettings, Backups, Service } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { Dialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { QueryView, Skeleton } from '../../../components/states'
import { bindableLabel, bindableQuery } from '../../../lib/bindable'
import { setPath } from '../../../lib/form/values'
import { ChangeDialog } from '../components/change-dialog'
import type { ChangeRequest } from '../rules/change'
import { dailySchedule, dailyTime } from './rules/schedule'
import { backupTexts } from './rules/texts'

/** The choice of a Secret by its name. */
const otherStore = ''

function Destination({ service, org, now }: { service: Service; org: string; now: string }): ReactElement {
  const query = useQuery(bindableQuery(org, service.cluster.id, service.namespace))
  const [picked, pick] = useState<string>()
  const id = useId()
  return (
    <QueryView query={query} what="the object stores" skeleton={<Skeleton height="4rem" />}>
      {(bindable) => {
        const stores = bindable.filter((each) => each.type === 's3')
        const known = now ? stores.find((each) => each.secret === now) : stores[0]
        const chosen = picked ?? known?.secret ?? otherStore
        return (
          <>
            {stores.length === 0 && !now && (
              <div className="note">
                <p className="grow">{backupTexts.noStore(service.cluster.name)}</p>
                <ButtonLink
                  small
                  to="/o/$org/catalogue/$package/install"
                  params={{ org, package: 'object-store' }}
                  search={{ cluster: service.cluster.id }}
                >
                  Install one
                </ButtonLink>
              </div>
            )}
            {stores.length > 0 && (
              <div className="field">
                <label htmlFor={id}>Object store</label>
                <select
                  className="in"
                  id={id}
                  name="store"
                  value={chosen}
                  onChange={(event) => pick(event.target.value)}
                >
                  {stores.map((each) => (
                    <option key={each.secret} value={each.secret}>
                      {bindableLabel(each)}
                    </option>
                  ))}
                  <option value={otherStore}>Another S3 store</option>
                </select>
                {chosen !== otherStore && <span className="help">It is on the same cluster, and is lost with it.</span>}
              </div>
            )}
            {chosen === otherStore && (
              <Field
                label="Secret of another S3 store"
                name="secret"
                required
                defaultValue={known ? '' : now}
                spellCheck={false}
                help={`A binding Secret in the namespace ${service.namespace}.`}
              />
            )}
          </>
        )
      }}
    </QueryView>
  )
}

function Schedule({ now }: { now: string }): ReactElement {
  const [isDaily, setDaily] = useState(dailyTime(now) !== '')
  const id = useId()
  return (
    <div className="fields">
      <div className="field">
        <label htmlFor={id}>Schedule</label>
        <select className="in" id={id} value={isDaily ? 'daily' : 'cron'} onChange={() => setDaily(!isDaily)}>
          <option value="daily">Every day</option>
          <option value="cron">Custom</option>
        </select>
      </div>
      {isDaily ? (
        <Field
          key="time"
          label="Time (UTC)"
          name="time"
          type="time"
          required
          defaultValue={dailyTime(now) || '03:00'}
        />
      ) : (
        <Field
          label="Cron schedule (UTC)"
          name="cron"
          required
          defaultValue={now}
          help="Minute, hour, day, month, weekday."
        />
      )}
    </div>
  )
}

/** The change that the form's entries ask for; null while the destination is not loaded. */
function requestOf(paths: BackupSettings, form: FormData): ChangeRequest | null {
  const text = (name: string) => String(form.get(name) ?? '').trim()
  const destination = text('store') || text('secret')
  if (!destination) return null
  let values = setPath(setPath({}, paths.enabled, true), paths.destination, destination)
  if (paths.schedule) values = setPath(values, paths.schedule, text('cron') || dailySchedule(text('time')))
  if (paths.keep) values = setPath(values, paths.keep, Number(text('keep')))
  return { values, merge: true }
}

export function BackupSettingsDialog({
  service,
  org,
  backups,
  paths,
  onClose,
}: {
  service: Service
  org: string
  backups: Backups
  paths: BackupSettings
  onClose: () => void
}): ReactElement {
  const [asked, ask] = useState<{ verb: string; request: ChangeRequest | null }>()
  const isOn = backups.state !== 'off'
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    ask({
      verb: isOn ? 'Change backups' : 'Turn on backups',
      request: requestOf(paths, new FormData(event.currentTarget)),
    })
  }
  const turnOff = () =>
    ask({ verb: 'Turn off backups', request: { values: setPath({}, paths.enabled, false), merge: true } })
  return (
    <>
      <Dialog title={`Backups of ${service.name}`} opened={!asked?.request} onClose={onClose} size="36rem">
        <form className="stack" onSubmit={submit}>
          <Destination service={service} org={org} now={backups.destination} />
          {paths.schedule && <Schedule now={backups.schedule} />}
          {paths.keep && (
            <Field
              label="Backups to keep"
              name="keep"
              type="number"
              min={1}
              required
              defaultValue={backups.keep ?? ''}
            />
          )}
          <footer className="aw-modal-foot">
            {isOn && <Button onClick={turnOff}>Turn off</Button>}
            <Button onClick={onClose}>Cancel</Button>
            <Button type="submit" variant="main">
              Continue
            </Button>
          </footer>
        </form>
      </Dialog>
      <ChangeDialog
        service={service}
        org={org}
        title={`${asked?.verb} of ${service.name}`}
        verb={asked?.verb ?? ''}
        request={asked?.request ?? null}
        isEditing
        onClose={onClose}
      />
    </>
  )
}
