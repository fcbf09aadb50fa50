/** Adds a channel or changes one; a generated signing secret is shown once. */
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useEffect, useRef, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Channel, ChannelKind, ChannelKindName } from '../../../api/types'
import { Button } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { VerdictIcon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView, Skeleton } from '../../../components/states'
import { channelKindsQuery, useChannels } from '../api/channels'
import { type ChannelForm, draftOf, formErrors, formOf } from '../rules/channel'
import { kinds } from '../rules/kinds'
import { ChannelRoute } from './channel-route'
import { ChannelSettings } from './channel-settings'

function KindField({
  offered,
  kind,
  choose,
}: {
  offered: ChannelKind[]
  kind: ChannelKindName
  choose: (kind: ChannelKindName) => void
}): ReactElement {
  const missing = offered.filter((each) => !each.available)
  return (
    <div className="field">
      <label htmlFor="channel-kind">Kind</label>
      <select
        className="in"
        id="channel-kind"
        value={kind}
        aria-describedby="channel-kind-help"
        onChange={(event) => choose(event.target.value as ChannelKindName)}
      >
        {offered.map((each) => (
          <option key={each.kind} value={each.kind} disabled={!each.available}>
            {kinds[each.kind].title}
            {!each.available && ' (not available)'}
          </option>
        ))}
      </select>
      <span className="help" id="channel-kind-help">
        {missing.map((each) => `${kinds[each.kind].title}: ${each.reason}`).join(' ')}
      </span>
    </div>
  )
}

/** Shows a signing secret, only this once. */
function NewSecret({ secret, onClose }: { secret: string; onClose: () => void }): ReactElement {
  return (
    <Dialog
      title="Signing secret"
      opened
      onClose={onClose}
      size="36rem"
      footer={
        <Button variant="main" onClick={onClose}>
          Close
        </Button>
      }
    >
      <div className="note v-degraded">
        <VerdictIcon verdict="degraded" />
        <p>Copy it now. It will not be shown again.</p>
      </div>
      <CodeBlock text={secret} label="signing secret" />
      <p className="small dim">Your endpoint uses it to verify that a message comes from this portal.</p>
    </Dialog>
  )
}

function ChannelFields({
  org,
  channel,
  offered,
  onClose,
  onSecret,
}: {
  org: string
  channel: Channel | null
  offered: ChannelKind[]
  onClose: () => void
  /** Called with the signing secret generated for a new channel. */
  onSecret: (secret: string) => void
}): ReactElement {
  const { add, edit } = useChannels(org)
  const [opened] = useState(channel)
  const first = offered.find((each) => each.available)?.kind ?? 'webhook'
  const [form, setForm] = useState<ChannelForm>(() => formOf(channel, first))
  const [wrong, setWrong] = useState<Record<string, string[]>>({})
  const element = useRef<HTMLFormElement>(null)
  const secretsSet = channel?.secrets_set ?? []
  const failed = add.error ?? edit.error
  const problem = failed ? asProblem(failed) : null
  // The API identifies a settings field by its path.
  const refused = Object.fromEntries(
    Object.entries(problem?.fields ?? {}).map(([path, messages]) => [path.replace(/^settings\./, ''), messages]),
  )
  const errors = { ...refused, ...wrong }
  const known = new Set(['name', 'severities', ...kinds[form.kind].fields.map((field) => field.name)])
  const isAtField = Object.keys(refused).length > 0 && Object.keys(refused).every((name) => known.has(name))
  const update = (part: Partial<ChannelForm>) => setForm((now) => ({ ...now, ...part }))
  // Focus the first invalid field once it is marked.
  useEffect(() => {
    if (failed || Object.keys(wrong).length > 0) element.current?.querySelector<HTMLElement>('.err input')?.focus()
  }, [failed, wrong])
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const found = formErrors(form, secretsSet)
    setWrong(found)
    if (Object.keys(found).length > 0) return
    if (opened) edit.mutate({ opened, body: draftOf(form) }, { onSuccess: onClose })
    else
      add.mutate(
        { kind: form.kind, ...draftOf(form) },
        {
          onSuccess: ({ settings: { secret } }) =>
            typeof secret === 'string' && secret ? onSecret(secret) : onClose(),
        },
      )
  }
  return (
    <form className="stack" ref={element} onSubmit={submit} noValidate>
      {!channel && (
        <KindField
          offered={offered}
          kind={form.kind}
          choose={(kind) => {
            setWrong({})
            update({ kind, settings: {} })
          }}
        />
      )}
      <Field
        label="Name"
        name="name"
        maxLength={80}
        placeholder="On call"
        help="Alerts show which channel they were sent to."
        errors={errors.name}
        value={form.name}
        onChange={(event) => update({ name: event.target.value })}
      />
      <ChannelSettings
        form={form}
        secretsSet={secretsSet}
        errors={errors}
        change={(settings) => update({ settings })}
      />
      <ChannelRoute org={org} form={form} errors={errors} change={update} />
      {problem && !isAtField ? <ProblemPanel problem={problem} alert /> : null}
      <FormFooter busy={add.isPending || edit.isPending} onCancel={onClose}>
        {channel ? 'Save' : 'Add channel'}
      </FormFooter>
    </form>
  )
}

/** `channel` is null for a new one. */
export function ChannelDialog({
  org,
  channel,
  onClose,
}: {
  org: string
  channel: Channel | null
  onClose: () => void
}): ReactElement {
  const offered = useQuery(channelKindsQuery(org))
  const [secret, setSecret] = useState('')
  if (secret) return <NewSecret secret={secret} onClose={onClose} />
  return (
    <Dialog title={channel ? `Edit ${channel.name}` : 'Add a channel'} opened onClose={onClose} size="36rem">
      <QueryView query={offered} what="the form" skeleton={<Skeleton height="12rem" />}>
        {(kinds) => (
          <ChannelFields org={org} channel={channel} offered={kinds} onClose={onClose} onSecret={setSecret} />
        )}
      </QueryView>
    </Dialog>
  )
}
