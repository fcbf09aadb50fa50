/** Asks for the source of an import: a running server, which is checked first, or a dump file. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { ConfirmDialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { FormProblem, fieldErrors } from '../../../components/form-problem'
import { QueryView, Skeleton } from '../../../components/states'
import { useFollow } from '../../../lib/follow'
import { importQuery, useSendFile, useStartImport } from '../api/imports'
import type { ServiceProps } from './import-card'

export function SourceDialog({ service, org, onClose }: ServiceProps & { onClose: () => void }): ReactElement {
  const query = useQuery(importQuery(service.id))
  const [uri, setUri] = useState('')
  const [file, setFile] = useState<File>()
  const [schemas, setSchemas] = useState<string>()
  const [sent, setSent] = useState<number>()
  const check = useStartImport(service.id)
  const send = useSendFile(service.id, setSent)
  const follow = useFollow(org)
  const schemasText = schemas ?? query.data?.latest?.excluded_schemas.join(', ') ?? ''
  const excluded_schemas = schemasText.split(',').flatMap((name) => name.trim() || [])
  const schemaFields = excluded_schemas.map((_, index) => `excluded_schemas.${index}`)
  const confirm = () =>
    file
      ? follow(send.mutateAsync({ file, excluded_schemas }))
      : check.mutate({ uri, check_only: true, excluded_schemas }, { onSuccess: onClose })
  const progress = sent === undefined ? 'Waiting for the service.' : `${Math.round(sent * 100)} % sent.`
  return (
    <ConfirmDialog
      title={`Import a database into ${service.name}`}
      opened
      onClose={onClose}
      verb={file ? 'Import' : 'Check'}
      disabled={query.data?.refusal !== '' || !(file || uri)}
      busy={check.isPending || send.isPending}
      problem={send.error}
      onConfirm={confirm}
    >
      <QueryView query={query} what="what it imports" skeleton={<Skeleton height="8rem" />}>
        {({ refusal, schemes, takes_files, excludes_schemas }) =>
          refusal ? (
            <p>This service cannot import a database now. {refusal}</p>
          ) : (
            <div className="stack">
              <p>
                The check changes nothing at the source. Your cluster connects to it, and keeps its password secret.
              </p>
              <Field
                label="URI of the source"
                type="password"
                autoComplete="off"
                placeholder={`${schemes[0]}://USER:PASSWORD@HOST:PORT/DATABASE`}
                errors={fieldErrors(check.error).uri}
                disabled={Boolean(file)}
                value={uri}
                onChange={({ target }) => setUri(target.value)}
              />
              {takes_files && (
                <Field
                  label="Or a dump file"
                  type="file"
                  help={send.isPending ? `${progress} Keep this page open.` : 'It is loaded as soon as it has arrived.'}
                  disabled={send.isPending}
                  onChange={({ target }) => setFile(target.files?.[0])}
                />
              )}
              {excludes_schemas && (
                <Field
                  label="Schemas to exclude"
                  autoComplete="off"
                  help="Optional, separated by commas. The hosting provider's own schemas are always excluded."
                  errors={schemaFields.flatMap((name) => fieldErrors(check.error)[name] ?? [])}
                  disabled={send.isPending}
                  value={schemasText}
                  onChange={({ target }) => setSchemas(target.value)}
                />
              )}
              <FormProblem error={check.error} fields={['uri', ...schemaFields]} />
            </div>
          )
        }
      </QueryView>
    </ConfirmDialog>
  )
}
