/** The git repository or the image that a service runs. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { ButtonLink } from '../../../components/button'
import { Field } from '../../../components/field'
import { Icon } from '../../../components/icon'
import { buildSettingsQuery } from '../../../lib/build-settings'
import { getPath, isTree, setPath } from '../../../lib/form/values'
import { gitPaths, imagePaths, imageText, parseImage, type SourceKind } from '../rules/source'
import type { BuildPlanState } from '../use-build-plan'
import type { InstallFormState } from '../use-install-form'
import { useFold } from './advanced-block'
import { BuildPlan } from './build-plan'

function GitFields({ org, state, plan }: { org: string; state: InstallFormState; plan: BuildPlanState }): ReactElement {
  const { values, secrets, fieldErrors, setValues } = state
  const settings = useQuery(buildSettingsQuery(org)).data
  const wanted = gitPaths.some((path) => path !== 'source.git.url' && (fieldErrors[path] || getPath(values, path)))
  const [isOpen, setOpen] = useFold(wanted || (plan.isAsked && !plan.isReading && plan.query.data?.rows.length === 0))
  const typing = { onFocus: () => plan.setTyping(true), onBlur: () => plan.setTyping(false) }
  const cluster = state.checked?.cluster
  const lacksRegistry = settings?.registry === '' && !settings.services.some((one) => one.cluster === cluster?.name)
  const login = /^(ssh:|[^/]*@)/.test(String(getPath(values, 'source.git.url') ?? ''))
    ? { path: 'source.git.sshKey', label: 'Deploy key', help: 'The private key, without a passphrase.' }
    : { path: 'source.git.token', label: 'Access token', help: 'Only for a private repository.' }
  const field = (path: string, label: string, help: string) => (
    <Field
      label={label}
      help={help}
      errors={fieldErrors[path]}
      spellCheck={false}
      autoComplete="off"
      {...typing}
      value={String(getPath(values, path) ?? '')}
      onChange={(event) => setValues(setPath(values, path, event.target.value.trim()), secrets)}
    />
  )
  return (
    <>
      {field('source.git.url', 'Repository URL', 'Python, Node.js, Go, Java, Ruby, a static site or a Dockerfile.')}
      <details className="more" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>
          <Icon name="right" className="chev" />
          Another branch, or a private repository
        </summary>
        <div className="fields">
          {field('source.git.ref', 'Branch', 'Empty: the default branch.')}
          <Field
            label={login.label}
            help={login.help}
            type="password"
            autoComplete="new-password"
            {...typing}
            errors={fieldErrors[login.path]}
            value={secrets[login.path] ?? ''}
            onChange={(event) => setValues(values, { ...secrets, [login.path]: event.target.value.trim() })}
          />
        </div>
      </details>
      {Boolean(getPath(values, 'source.git.url')) && <BuildPlan state={state} plan={plan} />}
      {lacksRegistry && cluster && !cluster.is_practice && (
        <div className="note v-degraded" role="status">
          <p className="grow">{cluster.name} has no registry for the built image.</p>
          <div className="row">
            <ButtonLink
              small
              to="/o/$org/catalogue/$package/install"
              params={{ org, package: 'registry' }}
              search={{ cluster: cluster.id }}
            >
              Install one
            </ButtonLink>
            <ButtonLink small to="/o/$org/settings/repositories" params={{ org }}>
              Use your own
            </ButtonLink>
          </div>
        </div>
      )}
    </>
  )
}

function ImageField({ state: { values, secrets, fieldErrors, setValues } }: { state: InstallFormState }): ReactElement {
  const image = isTree(values.image) ? values.image : {}
  const [typed, setTyped] = useState('')
  return (
    <Field
      label="Image reference"
      help="With a version or a digest, such as ghcr.io/acme/shop:1.4."
      spellCheck={false}
      errors={imagePaths.flatMap((path) => fieldErrors[path] ?? [])}
      value={imageText(parseImage(typed)) === imageText(image) ? typed : imageText(image)}
      onChange={({ target }) => {
        setTyped(target.value)
        setValues({ ...values, image: { ...image, ...parseImage(target.value) } }, secrets)
      }}
    />
  )
}

export function SourceBlock({
  org,
  kind,
  state,
  plan,
  onKind,
}: {
  org: string
  kind: SourceKind
  state: InstallFormState
  plan: BuildPlanState
  onKind: (kind: SourceKind) => void
}): ReactElement {
  const choice = (next: SourceKind, label: string) => (
    <button type="button" className="chip" aria-pressed={kind === next} onClick={() => onKind(next)}>
      {label}
    </button>
  )
  return (
    <fieldset className="block">
      <legend>Source</legend>
      <div className="stack">
        <div className="chips">
          {choice('git', 'Git repository')}
          {choice('image', 'Image')}
        </div>
        {kind === 'git' ? <GitFields org={org} state={state} plan={plan} /> : <ImageField state={state} />}
      </div>
    </fieldset>
  )
}
