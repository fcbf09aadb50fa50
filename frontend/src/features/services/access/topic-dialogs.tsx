/** Creating, changing and restoring a topic, and resetting a group's offsets in it. */
import { type ReactElement, useId, useState } from 'react'
import { ConfirmDialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { FormProblem, fieldErrors } from '../../../components/form-problem'
import { useFollow } from '../../../lib/follow'
import { useChangeTopic, useCreateTopic, useResetOffsets, useRestoreTopic } from '../api/topics'
import { changedSettings, parseSettings } from '../rules/topic-settings'
import { useService } from '../use-service'

export interface Topic {
  name: string
  partitions: number
  /** NAME=VALUE, with spaces between. */
  settings: string
}

const positions = { earliest: 'The earliest record', latest: 'The end', time: 'A time', offset: 'An offset' }
const numberOrNull = (text: string) => (text === '' ? null : Number(text))

/** Without `topic`, it creates one. */
export function TopicDialog({ topic, onClose }: { topic?: Topic; onClose: () => void }): ReactElement {
  const { service, org } = useService()
  const [name, setName] = useState(topic?.name ?? '')
  const [partitions, setPartitions] = useState(String(topic?.partitions ?? ''))
  const [text, setText] = useState(topic?.settings.replaceAll(' ', '\n') ?? '')
  const create = useCreateTopic(service.id)
  const change = useChangeTopic(service.id)
  const { error, isPending } = topic ? change : create
  const follow = useFollow(org)
  const id = useId()
  const settings = parseSettings(text)
  const send = (after: Record<string, string>) => {
    const body = { name, partitions: numberOrNull(partitions) }
    return topic
      ? change.mutateAsync({ ...body, settings: changedSettings(parseSettings(topic.settings) ?? {}, after) })
      : create.mutateAsync({ ...body, settings: after })
  }
  return (
    <ConfirmDialog
      title={topic ? `Change the topic ${name}` : `Create a topic in ${service.name}`}
      opened
      verb={topic ? 'Change' : 'Create'}
      disabled={!name || !settings}
      busy={isPending}
      onClose={onClose}
      onConfirm={() => settings && follow(send(settings))}
    >
      <div className="stack">
        {!topic && (
          <Field
            label="Name"
            autoComplete="off"
            errors={fieldErrors(error).name}
            value={name}
            onChange={({ target }) => setName(target.value)}
          />
        )}
        <Field
          label={topic ? 'Partitions' : 'Partitions (optional)'}
          type="number"
          min={topic?.partitions ?? 1}
          help="They can be added, but not removed. Adding some sends a key’s new records to another partition."
          errors={fieldErrors(error).partitions}
          value={partitions}
          onChange={({ target }) => setPartitions(target.value)}
        />
        <div className={settings ? 'field' : 'field err'}>
          <label htmlFor={id}>Settings (optional)</label>
          <textarea
            className="in area mono"
            id={id}
            rows={4}
            spellCheck={false}
            aria-invalid={!settings}
            aria-describedby={`${id}-help`}
            value={text}
            onChange={({ target }) => setText(target.value)}
          />
          <span className="help" id={`${id}-help`}>
            Write one on each line, such as retention.ms=86400000 for a day.
            {topic && ' A removed one returns to its default. A lower retention deletes records.'}
          </span>
        </div>
        <FormProblem error={error} fields={['name', 'partitions']} />
      </div>
    </ConfirmDialog>
  )
}

export function ResetOffsetsDialog({ topic, onClose }: { topic: Topic; onClose: () => void }): ReactElement {
  const { service, org } = useService()
  const [group, setGroup] = useState('')
  const [position, setPosition] = useState('earliest')
  const [value, setValue] = useState('')
  const [partition, setPartition] = useState('')
  const reset = useResetOffsets(service.id)
  const follow = useFollow(org)
  const id = useId()
  const isTime = position === 'time'
  const hasValue = isTime || position === 'offset'
  const typed = isTime ? new Date(value).toJSON() : value
  const to = hasValue ? typed : position
  return (
    <ConfirmDialog
      title={`Reset offsets in ${topic.name}`}
      opened
      danger
      verb="Reset"
      disabled={!group || !to}
      busy={reset.isPending}
      problem={reset.error}
      onClose={onClose}
      onConfirm={() => follow(reset.mutateAsync({ name: topic.name, group, to, partition: numberOrNull(partition) }))}
    >
      <div className="stack">
        <Field
          label="Consumer group"
          autoComplete="off"
          help="Stop its consumers first. They will read records again, or skip some. The log keeps the former offsets."
          value={group}
          onChange={({ target }) => setGroup(target.value)}
        />
        <div className="field">
          <label htmlFor={id}>Reset to</label>
          <select
            className="in"
            id={id}
            value={position}
            onChange={({ target }) => {
              setPosition(target.value)
              setValue('')
            }}
          >
            {Object.entries(positions).map(([key, label]) => (
              <option key={key} value={key}>
                {label}
              </option>
            ))}
          </select>
        </div>
        {hasValue && (
          <Field
            label={isTime ? 'Time' : 'Offset'}
            type={isTime ? 'datetime-local' : 'number'}
            step={1}
            value={value}
            onChange={({ target }) => setValue(target.value)}
          />
        )}
        <Field
          label="Partition (optional)"
          type="number"
          min={0}
          max={topic.partitions - 1}
          help="By default all."
          value={partition}
          onChange={({ target }) => setPartition(target.value)}
        />
      </div>
    </ConfirmDialog>
  )
}

export function RestoreTopicDialog({ topic, onClose }: { topic?: Topic; onClose: () => void }): ReactElement {
  const { service, org } = useService()
  const [name, setName] = useState(topic?.name ?? '')
  const [newName, setNewName] = useState(topic ? `${topic.name}-restored` : '')
  const [at, setAt] = useState('')
  const restore = useRestoreTopic(service.id)
  const follow = useFollow(org)
  return (
    <ConfirmDialog
      title={`Restore a topic of ${service.name}`}
      opened
      verb="Restore"
      disabled={!name || !newName}
      busy={restore.isPending}
      onClose={onClose}
      onConfirm={() => follow(restore.mutateAsync({ name, new_name: newName, at: at ? new Date(at).toJSON() : null }))}
    >
      <div className="stack">
        <Field
          label="Topic in the backup"
          autoComplete="off"
          errors={fieldErrors(restore.error).name}
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
        <Field
          label="New topic"
          autoComplete="off"
          help="An unused name. The volumes need room for its records. It gets no consumer offsets."
          errors={fieldErrors(restore.error).new_name}
          value={newName}
          onChange={({ target }) => setNewName(target.value)}
        />
        <Field
          label="Newest backup up to (optional)"
          type="datetime-local"
          step={1}
          value={at}
          onChange={({ target }) => setAt(target.value)}
        />
        <FormProblem error={restore.error} fields={['name', 'new_name']} />
      </div>
    </ConfirmDialog>
  )
}
