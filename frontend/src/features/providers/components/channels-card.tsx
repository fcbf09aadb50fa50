/** Release channels: names that services follow, each pointing to one version. Promotion moves the pointer. */

import { type ReactElement, useId, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Package } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { OwnersOnly } from '../../../components/owners-only'
import { ProblemPanel } from '../../../components/problem-panel'
import { toast } from '../../../components/toasts'
import { useRole } from '../../../lib/session'
import { usePackageStates } from '../api/package-states'
import { providerTexts } from '../rules/texts'

export function ChannelsCard({ item, reference }: { item: Package; reference: string }): ReactElement {
  const { move, removeChannel } = usePackageStates(reference)
  const isOwner = useRole() === 'owner'
  const [name, setName] = useState('')
  const [removing, setRemoving] = useState('')
  const id = useId()
  const offered = item.versions.filter(({ state }) => state === 'listed' || state === 'deprecated')
  const channels = item.versions.flatMap((each) =>
    each.channels.map((channel) => ({ name: channel, at: each.version })),
  )
  channels.sort((a, b) => a.name.localeCompare(b.name))
  const promote = (channel: string, version: string) => {
    const before = channels.find((each) => each.name === channel)?.at
    move.mutate(
      { name: channel, version, before },
      {
        onSuccess: () => {
          setName('')
          const undo = {
            label: 'Undo',
            onClick: () => before && move.mutate({ name: channel, version: before, before: version }),
          }
          toast(providerTexts.channelMoved(channel, version), before ? undo : undefined)
        },
      },
    )
  }
  const problem = move.error ? asProblem(move.error) : null
  return (
    <section className="card" aria-labelledby={`${id}-title`}>
      <header>
        <h2 id={`${id}-title`}>Release channels</h2>
        <span className="faint small">services that follow one are offered its version, and upgrade on request</span>
      </header>
      <div className="pad stack">
        {channels.map((channel) => (
          <div className="row" key={channel.name}>
            <b className="grow break" style={{ flexBasis: '6rem' }}>
              {channel.name}
            </b>
            <select
              className="in auto"
              aria-label={`Version of ${channel.name}`}
              value={channel.at}
              disabled={move.isPending || !isOwner}
              onChange={(event) => promote(channel.name, event.target.value)}
            >
              {[...new Set([channel.at, ...offered.map(({ version }) => version)])].map((version) => (
                <option key={version}>{version}</option>
              ))}
            </select>
            <OwnersOnly>
              <Button
                small
                variant="quiet"
                aria-label={`Remove ${channel.name}`}
                onClick={() => setRemoving(channel.name)}
              >
                Remove
              </Button>
            </OwnersOnly>
          </div>
        ))}
        {channels.length === 0 && (
          <p className="dim">None yet. Without one, services are offered the newest version.</p>
        )}
        {offered.length > 0 ? (
          <OwnersOnly>
            <form
              className="row"
              onSubmit={(event) => {
                event.preventDefault()
                promote(name.trim(), offered[0]?.version ?? '')
              }}
            >
              <div className="grow">
                <Field
                  label="New channel"
                  placeholder="stable"
                  maxLength={40}
                  value={name}
                  errors={problem?.fields.name}
                  help={`It initially points to ${offered[0]?.version}.`}
                  onChange={(event) => setName(event.target.value)}
                />
              </div>
              <Button type="submit" small disabled={name.trim() === ''} busy={move.isPending}>
                Add
              </Button>
            </form>
          </OwnersOnly>
        ) : (
          <p className="dim">A channel needs a listed version.</p>
        )}
        {problem && !problem.fields.name ? <ProblemPanel problem={problem} alert /> : null}
      </div>
      <ConfirmDialog
        title={`Remove the channel ${removing}?`}
        opened={removing !== ''}
        onClose={() => setRemoving('')}
        verb="Remove"
        danger
        busy={removeChannel.isPending}
        problem={removeChannel.error}
        onConfirm={() => removeChannel.mutate(removing, { onSuccess: () => setRemoving('') })}
      >
        <p>
          Services that follow it keep running and are offered the newest version from now on. They do not follow a new
          channel of the same name.
        </p>
      </ConfirmDialog>
    </section>
  )
}
