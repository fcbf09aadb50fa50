/** Sets the commands whose export is backed up in place of a service's files. */
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { BackupHooks } from '../../../api/types'
import { Button } from '../../../components/button'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView, Skeleton } from '../../../components/states'
import { backupHooksQuery, useSetHooks } from '../api/volume-backups'
import { backupTexts } from './rules/texts'

const commands = [
  ['export_command', 'Export command', 'Writes the data of $HOST to standard output, as pg_dump -h $HOST does.'],
  ['import_command', 'Import command', 'Loads standard input into $HOST, which is the new service.'],
] as const

function HooksForm({ id, saved, onClose }: { id: string; saved: BackupHooks; onClose: () => void }): ReactElement {
  const prefix = useId()
  const [hooks, setHooks] = useState(saved)
  const save = useSetHooks(id)
  const problem = save.error ? asProblem(save.error) : null
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const { export_command = '', import_command = '', container } = hooks
    save.mutate({ export_command, import_command, container: container || undefined }, { onSuccess: onClose })
  }
  return (
    <form className="stack" onSubmit={submit}>
      <p className="dim">{backupTexts.hooks}</p>
      {commands.map(([key, label, help]) => (
        <div key={key} className={`field${problem?.fields[key] ? ' err' : ''}`}>
          <label htmlFor={prefix + key}>{label}</label>
          <textarea
            className="in area mono"
            id={prefix + key}
            aria-describedby={`${prefix}${key}-help`}
            aria-invalid={Boolean(problem?.fields[key])}
            rows={3}
            required
            spellCheck={false}
            value={hooks[key]}
            onChange={(event) => setHooks({ ...hooks, [key]: event.target.value })}
          />
          <span className="help" id={`${prefix}${key}-help`}>
            {problem?.fields[key]?.join(' ') ?? help}
          </span>
        </div>
      ))}
      <Field
        label="Container"
        help="The export replaces the volumes of this container. Empty: all volumes."
        errors={problem?.fields.container}
        value={hooks.container}
        onChange={(event) => setHooks({ ...hooks, container: event.target.value.trim() })}
      />
      {saved.export_command && (
        <p>
          <Button small disabled={save.isPending} onClick={() => save.mutate(null, { onSuccess: onClose })}>
            Remove the hooks
          </Button>
        </p>
      )}
      {problem && Object.keys(problem.fields).length === 0 && <ProblemPanel problem={problem} alert />}
      <FormFooter busy={save.isPending} onCancel={onClose}>
        Save
      </FormFooter>
    </form>
  )
}

export function HooksDialog({ id, onClose }: { id: string; onClose: () => void }): ReactElement {
  const query = useQuery(backupHooksQuery(id))
  return (
    <Dialog title="Backup hooks" opened onClose={onClose}>
      <QueryView query={query} what="the hooks" skeleton={<Skeleton height="20rem" />}>
        {(saved) => <HooksForm id={id} saved={saved} onClose={onClose} />}
      </QueryView>
    </Dialog>
  )
}
