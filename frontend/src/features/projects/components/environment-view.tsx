/** The tab of one environment: its place, its operation, the graph, and previews. */

import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Environment, EnvironmentDetail, Project } from '../../../api/types'
import { ButtonLink } from '../../../components/button'
import { PracticeTag } from '../../../components/practice-tag'
import { Empty } from '../../../components/states'
import { Until } from '../../../components/time'
import { useLimit, useMayChangeAnywhere } from '../../../lib/limit'
import { isActive, operationTitle } from '../../../lib/operations'
import { useOrg } from '../../../lib/session'
import { SampleNote } from '../../sample'
import type { ProjectDialog } from '../rules/dialogs'
import { projectTexts } from '../rules/texts'
import { useAddItems } from './actions'
import { CopyDialog } from './copy-dialog'
import { ClusterDialog, ForgetDialog, RemoveDialog } from './ending-dialogs'
import { Graph } from './graph'
import { IsPractice } from './graph-box'
import { Health } from './health'
import { HeldWork } from './held-work'
import { PreviewOrigin, PreviewsCard } from './previews-card'
import { PromoteDialog } from './promote-dialog'

function OperationNote({ org, operation }: { org: string; operation: Environment['operation'] }): ReactElement | null {
  if (!operation || operation.state === 'succeeded' || operation.state === 'superseded') return null
  const isRunning = isActive(operation)
  const verdict = isRunning ? 'progressing' : operation.state === 'failed' ? 'failed' : 'suspended'
  return (
    <section className={`note v-${verdict}`} role="status">
      <p className="grow break">
        <b>{operationTitle(operation)}</b> <span className="dim block-line">{operation.error?.title}</span>
      </p>
      <ButtonLink small to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
        {isRunning ? 'View operation' : 'View details'}
      </ButtonLink>
    </section>
  )
}

function NoServices({ environment }: { environment: EnvironmentDetail }): ReactElement {
  const items = useAddItems(environment).filter((one) => !one.disabled)
  return (
    <div className="card">
      <Empty
        title={projectTexts.emptyEnvironment(environment.name)}
        action={items.map(({ label, link }) => (
          <ButtonLink key={label} {...link}>
            {label}
          </ButtonLink>
        ))}
      >
        An app and the databases that it uses appear here, joined by their bindings.
      </Empty>
    </div>
  )
}

export function EnvironmentView({
  project,
  environment,
  dialog,
  open,
}: {
  project: Project
  environment: EnvironmentDetail
  dialog: ProjectDialog | undefined
  open: (dialog?: ProjectDialog) => void
}): ReactElement {
  const org = useOrg()
  const shown = useMayChangeAnywhere() ? dialog : undefined
  const { cluster, operation, services, expires_at: expiresAt } = environment
  const limit = useLimit()
  const close = () => open()
  return (
    <>
      <p className="dim break">
        <span role="status">
          <Health environment={environment} />
        </span>{' '}
        · in the namespace {environment.namespace} on{' '}
        <Link to="/o/$org/clusters/$id" params={{ org, id: cluster.id }}>
          {cluster.name}
        </Link>
        <PracticeTag cluster={cluster} />
        {expiresAt && (
          <>
            {' '}
            · expires <Until at={expiresAt} />
          </>
        )}
      </p>
      {project.is_sample && cluster.is_practice && <SampleNote org={org} />}
      <OperationNote org={org} operation={operation} />
      {environment.is_copy && <HeldWork environment={environment} />}
      {expiresAt && <PreviewOrigin project={project} environment={environment} />}
      {services.length > 0 ? (
        <IsPractice.Provider value={cluster.is_practice}>
          <Graph services={services} />
        </IsPractice.Provider>
      ) : (
        !isActive(operation) && <NoServices environment={environment} />
      )}
      {!expiresAt && !limit && (
        <PreviewsCard
          source={environment}
          isEditing={shown === 'previews'}
          onEdit={() => open('previews')}
          onClose={close}
        />
      )}
      {shown === 'copy' && <CopyDialog project={project} source={environment} onClose={close} />}
      {shown === 'promote' && <PromoteDialog project={project} source={environment} onClose={close} />}
      {shown === 'cluster' && <ClusterDialog environment={environment} onClose={close} />}
      {shown === 'forget' && <ForgetDialog environment={environment} onClose={close} />}
      {shown === 'remove' && <RemoveDialog environment={environment} onClose={close} />}
    </>
  )
}
