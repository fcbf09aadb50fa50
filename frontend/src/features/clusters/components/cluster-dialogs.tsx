/** Dialogs to rename, replace the credential and remove; each describes its effect. */
import { type ReactElement, useState } from 'react'
import { asProblem, newIdempotencyKey } from '../../../api/client'
import type { Cluster } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog, Dialog } from '../../../components/dialog'
import { ProblemPanel } from '../../../components/problem-panel'
import { useFollow } from '../../../lib/follow'
import { count } from '../../../lib/format'
import { useInspection } from '../api/inspect-kubeconfig'
import { useCreateJoin } from '../api/join-cluster'
import { useRemoveCluster } from '../api/remove-cluster'
import { useReplaceCredential } from '../api/replace-credential'
import { type ConnectMethod, ConnectMethods } from './connect-methods'
import { JoinActions, JoinWaiting } from './join-waiting'
import { KubeconfigField, previewOf } from './kubeconfig-field'
import { TextDialog } from './text-dialog'

interface Props {
  cluster: Cluster
  org: string
  onClose: () => void
}

export function RenameDialog({ cluster, onClose }: Props): ReactElement {
  return (
    <TextDialog
      title={`Rename ${cluster.name}`}
      label="Name"
      help="Only the name here changes; nothing in the cluster does."
      required
      verb="Rename"
      field="name"
      cluster={cluster}
      onClose={onClose}
    />
  )
}

export function CredentialDialog({ cluster, org, onClose }: Props): ReactElement {
  const [way, setWay] = useState<ConnectMethod>('command')
  const join = useCreateJoin(org)
  const [kubeconfig, setKubeconfig] = useState('')
  const [context, setContext] = useState<string | null>(null)
  const follow = useFollow(org)
  const inspection = useInspection(org, { kubeconfig, context, insecure: cluster.insecure_tls })
  const replace = useReplaceCredential(cluster.id)
  const ready = inspection.kind === 'read' && previewOf(inspection, context)?.canConnect === true
  const title = `Replace the credential of ${cluster.name}`
  if (join.data)
    return (
      <Dialog
        title={title}
        opened
        onClose={onClose}
        footer={<JoinActions created={join.data} org={org} onClose={onClose} onAgain={join.reset} />}
      >
        <JoinWaiting created={join.data} org={org} />
      </Dialog>
    )
  return (
    <Dialog
      title={title}
      opened
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>Cancel</Button>
          {way === 'command' ? (
            <Button
              variant="main"
              busy={join.isPending}
              onClick={() => join.mutate({ body: { cluster: cluster.id }, key: newIdempotencyKey() })}
            >
              Get the command
            </Button>
          ) : (
            <Button
              variant="main"
              busy={replace.isPending}
              disabled={!ready}
              onClick={() => follow(replace.mutateAsync(context ? { kubeconfig, context } : { kubeconfig }))}
            >
              Replace
            </Button>
          )}
        </>
      }
    >
      <p className="dim">
        The service account there gets a new token, and the current permissions. It must be the same cluster. Services
        keep running.
      </p>
      <ConnectMethods ways={['command', 'kubeconfig']} chosen={way} onChoose={setWay} />
      {way === 'kubeconfig' && (
        <KubeconfigField
          value={kubeconfig}
          inspection={inspection}
          context={context}
          onContext={setContext}
          onChange={(text) => {
            setKubeconfig(text)
            setContext(null)
          }}
        />
      )}
      {(way === 'command' ? join.error : replace.error) ? (
        <ProblemPanel problem={way === 'command' ? join.error : replace.error} alert />
      ) : null}
    </Dialog>
  )
}

export function RemoveDialog({ cluster, org, onClose }: Props): ReactElement {
  const follow = useFollow(org)
  const remove = useRemoveCluster(cluster.id)
  const full =
    cluster.services_count > 0 || (remove.error !== null && asProblem(remove.error).code === 'cluster.has_services')
  const problem = remove.error && asProblem(remove.error).code !== 'cluster.has_services' ? remove.error : undefined
  return (
    <ConfirmDialog
      title={`Remove ${cluster.name}?`}
      opened
      onClose={onClose}
      verb={full ? 'Remove and stop managing its services' : 'Remove'}
      danger
      typeName={full ? cluster.name : undefined}
      busy={remove.isPending}
      problem={problem}
      onConfirm={() => follow(remove.mutateAsync(full))}
    >
      <p>Anywhere’s service account, its permissions and its token are deleted if the cluster is reachable.</p>
      {full && (
        <p className="gap-top">
          <b>{count(cluster.services_count, 'service runs', 'services run')} here.</b> They keep running in the cluster,
          but Anywhere stops managing them: it no longer monitors or changes them, or shows their credentials. Uninstall
          them first to keep the cluster clean.
        </p>
      )}
    </ConfirmDialog>
  )
}
