/**
 * Connect a cluster: by command, or by kubeconfig after a preview of what will be created; or use a practice cluster.
 */
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem, newIdempotencyKey } from '../../../api/client'
import { Button } from '../../../components/button'
import { Dialog } from '../../../components/dialog'
import { Icon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { useFollow } from '../../../lib/follow'
import { useSession } from '../../../lib/session'
import { useStartPractice } from '../../../lib/start-practice'
import { useInspection } from '../api/inspect-kubeconfig'
import { useCreateJoin } from '../api/join-cluster'
import { useRegisterCluster } from '../api/register-cluster'
import { suggestName } from '../rules/kubeconfig'
import { clusterTexts } from '../rules/texts'
import { AgentFields, agentBody, noAgentOptions } from './agent-fields'
import { type ConnectMethod, ConnectMethods } from './connect-methods'
import { JoinActions, JoinWaiting } from './join-waiting'
import { KubeconfigField, previewOf } from './kubeconfig-field'
import { ResourcePreview } from './resource-preview'

const namePattern = /^[A-Za-z0-9]([A-Za-z0-9._ -]{0,61}[A-Za-z0-9])?$/
const verbs: Record<ConnectMethod, string> = {
  command: 'Get the command',
  kubeconfig: 'Connect',
  practice: 'Create a practice cluster',
}

export function RegisterDialog({ org, onClose }: { org: string; onClose: () => void }): ReactElement {
  const { features } = useSession()
  const follow = useFollow(org)
  const [how, setHow] = useState<ConnectMethod>('command')
  const [kubeconfig, setKubeconfig] = useState('')
  const [context, setContext] = useState<string | null>(null)
  const [typedName, setTypedName] = useState<string | null>(null)
  const [namespace, setNamespace] = useState('')
  const [agent, setAgent] = useState(noAgentOptions)
  const [insecure, setInsecure] = useState(false)
  const [checked, setChecked] = useState(false)
  const [key, setKey] = useState(newIdempotencyKey)
  const inspection = useInspection(org, { kubeconfig, context, namespace: namespace.trim(), insecure })
  const register = useRegisterCluster(org)
  const practice = useStartPractice(org)
  const join = useCreateJoin(org)
  const answer =
    inspection.kind === 'read' ? inspection.answer : inspection.kind === 'reading' ? inspection.before : null
  const preview = previewOf(inspection, context)
  const name = typedName ?? (answer && how === 'kubeconfig' ? suggestName(answer, context) : '')
  const changed = () => {
    setKey(newIdempotencyKey())
    register.reset()
    join.reset()
  }

  const refused = how === 'command' ? join.error : register.error
  const problem = refused ? asProblem(refused) : null
  const fields = problem?.fields ?? {}
  const nameError =
    fields.name?.join(' ') ??
    (checked && !namePattern.test(name)
      ? 'Use 1 to 63 letters, digits, dots, dashes, underscores or spaces, with a letter or digit at both ends.'
      : undefined)
  const mayBeInsecure =
    features.insecure_tls &&
    (insecure || (inspection.kind === 'refused' && inspection.problem.code === 'kubeconfig.insecure_tls_not_allowed'))
  const ready = how !== 'kubeconfig' || (inspection.kind === 'read' && preview?.canConnect === true)

  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    setChecked(true)
    if (how === 'practice') {
      follow(practice.mutateAsync(typedName?.trim() || undefined))
      return
    }
    if (!namePattern.test(name)) {
      document.getElementById('cluster-name')?.focus()
      return
    }
    const where = namespace.trim() ? { namespace: namespace.trim() } : {}
    if (how === 'command') {
      join.mutate({ body: { name, ...where, ...agentBody(agent) }, key })
      return
    }
    if (!ready) return
    const body = {
      name,
      kubeconfig,
      ...(context ? { context } : {}),
      ...where,
      ...(insecure ? { allow_insecure_tls: true } : {}),
    }
    follow(register.mutateAsync({ body, key }))
  }
  const shownElsewhere =
    problem !== null &&
    (fields.name || fields.kubeconfig) &&
    Object.keys(fields).every((field) => field === 'name' || field === 'kubeconfig')

  if (join.data)
    return (
      <Dialog
        title="Connect a cluster"
        opened
        onClose={onClose}
        footer={<JoinActions created={join.data} org={org} onClose={onClose} onAgain={changed} />}
      >
        <JoinWaiting created={join.data} org={org} />
      </Dialog>
    )
  return (
    <Dialog
      title="Connect a cluster"
      opened
      onClose={onClose}
      footer={
        <>
          <span className="grow small dim">
            {how === 'practice'
              ? 'It belongs to this organization and costs nothing.'
              : 'To undo: remove the cluster in Anywhere.'}
          </span>
          <Button onClick={onClose}>Cancel</Button>
          <Button
            variant="main"
            type="submit"
            form="register"
            disabled={!ready}
            busy={register.isPending || practice.isPending || join.isPending}
          >
            {verbs[how]}
          </Button>
        </>
      }
    >
      <form id="register" className="stack" noValidate onSubmit={onSubmit}>
        <ConnectMethods
          ways={features.practice ? ['command', 'kubeconfig', 'practice'] : ['command', 'kubeconfig']}
          chosen={how}
          onChoose={setHow}
        />
        {how === 'kubeconfig' && (
          <KubeconfigField
            value={kubeconfig}
            inspection={inspection}
            context={context}
            error={fields.kubeconfig?.join(' ')}
            onChange={(text) => {
              setKubeconfig(text)
              setContext(null)
              setInsecure(false)
              changed()
            }}
            onContext={(next) => {
              setContext(next)
              changed()
            }}
          />
        )}
        <div className={`field${nameError ? ' err' : ''}`}>
          <label htmlFor="cluster-name">Name{how === 'practice' ? ' (optional)' : ''}</label>
          <input
            id="cluster-name"
            className="in"
            autoComplete="off"
            value={how === 'practice' ? (typedName ?? '') : name}
            aria-invalid={Boolean(nameError)}
            aria-describedby="cluster-name-help"
            onChange={(event) => {
              setTypedName(event.target.value)
              changed()
            }}
          />
          <span className="help" id="cluster-name-help">
            {nameError ?? 'A short name that your team uses.'}
          </span>
        </div>
        {how !== 'practice' && (
          <details className="more">
            <summary>
              <Icon name="right" className="chev" />
              {clusterTexts.oneNamespace}
              <span className="end">{namespace || 'no, the whole cluster'}</span>
            </summary>
            <div className="field">
              <label htmlFor="only-namespace">Namespace</label>
              <input
                id="only-namespace"
                className="in mono"
                autoComplete="off"
                value={namespace}
                aria-describedby="only-namespace-help"
                onChange={(event) => {
                  setNamespace(event.target.value)
                  changed()
                }}
              />
              <span className="help" id="only-namespace-help">
                Use this if you cannot create cluster roles. All services then run in this namespace, and nodes and
                storage classes may not be visible.
              </span>
            </div>
          </details>
        )}
        {how === 'command' && (
          <AgentFields
            value={agent}
            error={fields['agent_options.proxy']?.join(' ')}
            onChange={(next) => {
              setAgent(next)
              changed()
            }}
          />
        )}
        {how === 'kubeconfig' && mayBeInsecure && (
          <label className="opt">
            <input
              type="checkbox"
              checked={insecure}
              onChange={(event) => {
                setInsecure(event.target.checked)
                changed()
              }}
            />
            <span>
              <b>Connect without checking the certificate</b>
              <p>Not secure: anyone on the network between Anywhere and the cluster can read and change all traffic.</p>
            </span>
          </label>
        )}
        {how === 'kubeconfig' && answer?.will_create && preview?.refused.length === 0 && (
          <ResourcePreview will={answer.will_create} dim={inspection.kind === 'reading'} />
        )}
      </form>
      {problem && !shownElsewhere ? <ProblemPanel problem={problem} alert /> : null}
      {practice.error ? <ProblemPanel problem={practice.error} alert /> : null}
    </Dialog>
  )
}
