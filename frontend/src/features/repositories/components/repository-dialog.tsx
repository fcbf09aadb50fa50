/** Adds or changes a repository. The URL suffices; the settings for private repositories are collapsed. */
import { type FormEvent, type ReactElement, useEffect, useId, useRef, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Repository } from '../../../api/types'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { Icon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { useMe } from '../../../lib/session'
import { useRepositories } from '../api/repositories'
import { draftOf, emptyForm, formOf, nameOf, newDraftOf, type RepositoryForm } from '../rules/repository'

function Area({
  label,
  help,
  errors,
  value,
  onValue,
}: {
  label: string
  help: string
  errors: string[] | undefined
  value: string
  onValue: (value: string) => void
}): ReactElement {
  const id = useId()
  return (
    <div className={`field${errors ? ' err' : ''}`}>
      <label htmlFor={id}>{label}</label>
      <textarea
        className="in mono"
        id={id}
        rows={3}
        spellCheck={false}
        aria-invalid={errors ? true : undefined}
        aria-describedby={`${id}-help`}
        value={value}
        onChange={(event) => onValue(event.target.value)}
      />
      <span className="help" id={`${id}-help`}>
        {errors?.join(' ') ?? help}
      </span>
    </div>
  )
}

function Check({
  label,
  checked,
  onCheck,
}: {
  label: string
  checked: boolean
  onCheck: (checked: boolean) => void
}): ReactElement {
  return (
    <label className="row">
      <input type="checkbox" checked={checked} onChange={(event) => onCheck(event.target.checked)} /> {label}
    </label>
  )
}

type Change = (part: Partial<RepositoryForm>) => void

function PrivateFields({
  row,
  form,
  errors,
  change,
}: {
  row: Repository | null
  form: RepositoryForm
  errors: Record<string, string[]>
  change: Change
}): ReactElement {
  const stays = row?.signed_in ? 'Leave it empty to keep the one that is stored.' : ''
  const isOci = form.url.trim().startsWith('oci:')
  return (
    <div className="stack" style={{ paddingTop: 'var(--aw-3)' }}>
      <Field
        label="User"
        autoComplete="off"
        help={stays}
        errors={errors.user}
        value={form.user}
        onChange={(event) => change({ user: event.target.value })}
      />
      <Field
        label="Password or token"
        type="password"
        autoComplete="new-password"
        help={stays || 'It is stored encrypted, sent to this repository only, and never shown again.'}
        errors={errors.password}
        value={form.password}
        onChange={(event) => change({ password: event.target.value })}
      />
      <Field
        label="Mirror"
        placeholder="https://mirror.example.org/charts"
        help="Used instead of the repository URL."
        errors={errors.mirror}
        value={form.mirror}
        onChange={(event) => change({ mirror: event.target.value })}
      />
      <Area
        label="Certificate authority"
        help={
          row?.own_ca
            ? 'One is stored. A new one replaces it.'
            : 'In PEM format, if its certificate is not publicly trusted.'
        }
        errors={errors.ca}
        value={form.ca}
        onValue={(ca) => change({ ca })}
      />
      <Area
        label="Signature key"
        help={
          row?.checks
            ? 'One is stored. A new one replaces it.'
            : 'A PGP public key, or cosign.pub. With it, only charts signed by it can be installed.'
        }
        errors={errors.verification_key}
        value={form.key}
        onValue={(key) => change({ key })}
      />
      {isOci && (
        <>
          <Area
            label="Charts"
            help="One per line, if the registry does not list them."
            errors={errors.charts}
            value={form.charts}
            onValue={(charts) => change({ charts })}
          />
          <Field
            label="Authentication host"
            help="Only if it differs from the registry. It also receives the user name and password."
            errors={errors.auth_host}
            value={form.authHost}
            onChange={(event) => change({ authHost: event.target.value })}
          />
          <Check
            label="The registry has no TLS"
            checked={form.plainHttp}
            onCheck={(plainHttp) => change({ plainHttp })}
          />
        </>
      )}
    </div>
  )
}

const shownFields = ['url', 'name', 'user', 'password', 'mirror', 'ca', 'verification_key', 'charts', 'auth_host']

/** `row` is null for a new one. */
export function RepositoryDialog({
  org,
  row,
  onClose,
}: {
  org: string
  row: Repository | null
  onClose: () => void
}): ReactElement {
  const { add, change } = useRepositories(org)
  const [opened] = useState(row)
  const { is_staff: mayShare } = useMe()
  const [form, setForm] = useState<RepositoryForm>(row ? formOf(row) : emptyForm)
  const element = useRef<HTMLFormElement>(null)
  const failed = add.error ?? change.error
  const problem = failed ? asProblem(failed) : null
  const errors = problem?.fields ?? {}
  const isAtField = Object.keys(errors).length > 0 && Object.keys(errors).every((name) => shownFields.includes(name))
  const update: Change = (part) => setForm((now) => ({ ...now, ...part }))
  useEffect(() => {
    if (failed) element.current?.querySelector<HTMLElement>('.err input, .err textarea')?.focus()
  }, [failed])
  const submit = (event: FormEvent) => {
    event.preventDefault()
    if (opened) change.mutate({ opened, body: draftOf(form, row, mayShare) }, { onSuccess: onClose })
    else add.mutate(newDraftOf(form, mayShare), { onSuccess: onClose })
  }
  return (
    <Dialog title={row ? `Edit ${row.name}` : 'Add a repository'} opened onClose={onClose} size="36rem">
      <form className="stack" ref={element} onSubmit={submit} noValidate>
        <Field
          label="Address"
          placeholder="https://charts.example.org or oci://registry.example.org/charts"
          help="The URL of a Helm repository, or of charts in an OCI registry."
          errors={errors.url}
          value={form.url}
          onChange={(event) => update({ url: event.target.value })}
        />
        {!row && (
          <Field
            label="Name"
            maxLength={40}
            placeholder={nameOf(form.url)}
            help="Used in the names of its packages."
            errors={errors.name}
            value={form.name}
            onChange={(event) => update({ name: event.target.value })}
          />
        )}
        {mayShare && (
          <Check
            label="Everybody on this portal can see its packages"
            checked={form.everybody}
            onCheck={(everybody) => update({ everybody })}
          />
        )}
        <details open={isAtField && !errors.url && !errors.name ? true : undefined}>
          <summary>
            <Icon name="right" className="chev" />
            Private, mirrored or signed
          </summary>
          <PrivateFields row={row} form={form} errors={errors} change={update} />
        </details>
        {problem && !isAtField ? <ProblemPanel problem={problem} alert /> : null}
        <FormFooter busy={add.isPending || change.isPending} onCancel={onClose}>
          {row ? 'Save' : 'Add repository'}
        </FormFooter>
      </form>
    </Dialog>
  )
}
