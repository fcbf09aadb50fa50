/** What goes with the install, each with a checkbox to do without it. */
import type { ReactNode } from 'react'
import { keyOfOffer } from '../rules/offers'
import type { ExtrasState } from '../use-extras'
import type { InstallFormState } from '../use-install-form'
import { CheckRow } from './check-row'

export function ExtrasBlock({ state, extras }: { state: InstallFormState; extras: ExtrasState }): ReactNode {
  const { appDomain } = state
  const { offers, app, note, project } = extras
  if (offers.length === 0 && !app && !note && !project && !appDomain) return null
  return (
    <fieldset className="block">
      <legend>Add-ons</legend>
      <div className="stack" style={{ '--gap': 'var(--aw-2)' }}>
        {offers.map((offer) => (
          <CheckRow
            key={offer.path + keyOfOffer(offer)}
            label={'card' in offer ? `Add ${offer.title}` : `Bind it to ${offer.name}`}
            remark={'card' in offer ? `as ${offer.name}, with its recommended plan, and bind it` : offer.title}
            isOn={extras.isTaken(offer)}
            set={(isOn) => extras.setTaken(offer, isOn)}
          />
        ))}
        {app && (
          <CheckRow
            label={`Bind ${app.name} to it`}
            remark={`which restarts ${app.name}`}
            isOn={app.isOn}
            set={app.set}
          />
        )}
        {note && <p className="dim break">{note}</p>}
        {appDomain && (
          <CheckRow label={`Give it a URL below ${appDomain.domain}`} isOn={appDomain.isUsed} set={appDomain.setUsed} />
        )}
        {project && <CheckRow label="Make it a new project" remark="of the same name" {...project} />}
      </div>
    </fieldset>
  )
}
