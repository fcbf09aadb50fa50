/** The organization's own registry, and what every build gets. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { BuildSettings } from '../../../api/types'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { buildSettingsQuery } from '../../../lib/build-settings'
import { parseDotenv } from '../../../lib/form/dotenv'
import { saveForm } from '../../../lib/save-form'
import { NetworkFields, networkChanges } from './network-fields'

export function BuildsDialog({
  org,
  settings,
  onClose,
}: {
  org: string
  settings: BuildSettings
  onClose: () => void
}): ReactElement {
  const id = useId()
  const queryClient = useQueryClient()
  const [opened] = useState(settings)
  const [badLine, setBadLine] = useState(0)
  const save = useMutation({
    mutationFn: ({ form, variables }: { form: FormData; variables: [string, string][] }) => {
      const text = (name: string) => String(form.get(name)).trim()
      const removed = opened.variable_names.filter((name) => !variables.some(([kept]) => kept === name))
      const body = {
        registry: text('registry'),
        username: text('username'),
        ...((text('password') || !text('username')) && { password: text('password') }),
        insecure: form.has('insecure'),
        mirror: text('mirror'),
        memory_gib: Number(text('memory_gib')),
        disk_gib: Number(text('disk_gib')),
        allow_public: form.has('allow_public'),
        ...networkChanges(form, opened),
        variables: Object.fromEntries([
          ...removed.map((name) => [name, null]),
          ...variables.filter(([, value]) => value),
        ]),
      }
      return saveForm('put', '/organizations/{org}/build-settings/', { path: { org }, opened, body })
    },
    onSuccess: (saved) => {
      queryClient.setQueryData(buildSettingsQuery(org).queryKey, saved)
      onClose()
    },
  })
  const problem = save.error ? asProblem(save.error) : null
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    const variables = parseDotenv(String(form.get('variables')), { allowsBareNames: true })
    setBadLine(typeof variables === 'number' ? variables : 0)
    if (typeof variables !== 'number') save.mutate({ form, variables })
  }
  const field = (name: 'registry' | 'username' | 'mirror' | 'memory_gib' | 'disk_gib') => ({
    name,
    defaultValue: opened[name],
    errors: problem?.fields[name],
    autoComplete: 'off',
  })
  return (
    <Dialog title="Build settings" opened onClose={onClose} size="36rem">
      <form className="stack" onSubmit={submit}>
        <Field
          label="Registry"
          help="Such as ghcr.io/acme. Empty: the registry installed on each cluster."
          {...field('registry')}
        />
        <div className="fields">
          <Field label="User" {...field('username')} />
          <Field
            label="Password or token"
            name="password"
            type="password"
            autoComplete="new-password"
            placeholder={opened.has_password ? 'Unchanged' : ''}
            errors={problem?.fields.password}
          />
        </div>
        <label className="row nowrap-row">
          <input type="checkbox" name="insecure" defaultChecked={opened.insecure} />
          <span>Push by plain HTTP, or without checking the certificate</span>
        </label>
        <label className="row nowrap-row">
          <input type="checkbox" name="allow_public" defaultChecked={opened.allow_public} />
          <span>Push also to repositories that anybody can pull from. An image holds its source.</span>
        </label>
        <Field label="Mirror for base images" help="Optional." {...field('mirror')} />
        <div className="fields">
          <Field label="Memory of a build, in GiB" type="number" min={1} required {...field('memory_gib')} />
          <Field
            label="Disk of a build, in GiB"
            help="0: no request. GKE Autopilot needs up to 10."
            type="number"
            min={0}
            required
            {...field('disk_gib')}
          />
        </div>
        <div className={badLine ? 'field err' : 'field'}>
          <label htmlFor={id}>Variables of every build</label>
          <textarea
            id={id}
            name="variables"
            className="in area mono"
            rows={3}
            spellCheck={false}
            defaultValue={opened.variable_names.join('\n')}
            aria-invalid={badLine > 0}
            aria-describedby={`${id}-help`}
          />
          <span className="help" id={`${id}-help`}>
            {badLine
              ? `Line ${badLine} is not NAME=value.`
              : 'NAME=value on each line, such as PIP_INDEX_URL. A name alone keeps its stored value.'}
          </span>
        </div>
        <NetworkFields settings={opened} errors={problem?.fields} />
        {problem && <ProblemPanel problem={problem} alert />}
        <FormFooter busy={save.isPending} onCancel={onClose}>
          Save
        </FormFooter>
      </form>
    </Dialog>
  )
}
