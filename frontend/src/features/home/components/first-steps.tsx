/** The empty state of Home: two ways to start, and the error of a failed first attempt. */

import { Link, useNavigate } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Attention } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { Featured } from '../../../components/featured'
import { Icon } from '../../../components/icon'
import { PageHead } from '../../../components/page'
import { ProblemPanel } from '../../../components/problem-panel'
import { useMayChange, useSession } from '../../../lib/session'
import { useStartPractice } from '../../../lib/start-practice'
import { SampleButton } from '../../sample'
import { homeTexts } from '../rules/texts'
import { AttentionCard } from './attention-card'

export function FirstSteps({ org, problems }: { org: string; problems: Attention[] }): ReactElement {
  const navigate = useNavigate()
  const { features } = useSession()
  const mayChange = useMayChange()
  const practice = useStartPractice(org)
  // Not a `mutate` callback: the new cluster may unmount this page before the response arrives.
  const start = () =>
    void practice.mutateAsync(undefined).then(
      (operation) => navigate({ to: '/o/$org/operations/$id', params: { org, id: operation.id } }),
      () => undefined,
    )
  return (
    <>
      <PageHead
        title={homeTexts.firstCluster}
        tab="Home"
        lead={
          'Anywhere installs services into Kubernetes clusters you already have, and keeps them running.' +
          (features.practice ? ' Connect one, or try everything on a practice cluster first.' : '')
        }
      />
      <AttentionCard org={org} items={problems} />
      {practice.error ? <ProblemPanel problem={practice.error} onRetry={start} alert /> : null}
      <div className="cols" style={{ '--min': '19rem' }}>
        <section className="card start">
          <span className="mono-tile lg c-stream" aria-hidden="true">
            <Icon name="cluster" />
          </span>
          <div>
            <h2>Connect your cluster</h2>
            <p className="dim">Any cloud or on-premises. About 2 minutes.</p>
          </div>
          <ol>
            <li>Get a command for your kubectl, or upload a kubeconfig.</li>
            <li>Review the permissions before they are created.</li>
            <li>Choose a service. Anywhere checks the cluster before the install.</li>
          </ol>
          <div className="row">
            {mayChange ? (
              <ButtonLink variant="main" to="/o/$org/clusters/new" params={{ org }}>
                Connect a cluster
              </ButtonLink>
            ) : (
              <span className="dim small">An owner or member of the organization can connect one.</span>
            )}
          </div>
        </section>
        {features.practice && (
          <section className="card start">
            <span className="mono-tile lg c-compute" aria-hidden="true">
              <Icon name="play" />
            </span>
            <div>
              <h2>Try the practice cluster</h2>
              <p className="dim">
                A simulated cluster, ready in seconds. Nothing to set up, nothing to pay, nothing to break.
              </p>
            </div>
            <ol>
              <li>See a sample project: an app, a database with backups, a Kafka pipeline and a model.</li>
              <li>Simulate failures and see how they are reported.</li>
              <li>Install the same services on a real cluster later.</li>
            </ol>
            <div className="row">
              <SampleButton org={org} />
              <Button variant="quiet" busy={practice.isPending} disabled={!mayChange} onClick={start}>
                Create a practice cluster
              </Button>
              <span className="faint small">Services there are simulated: they have no real data.</span>
            </div>
          </section>
        )}
      </div>
      <Featured org={org} title="Featured in the catalogue">
        <Link className="end" to="/o/$org/catalogue" params={{ org }}>
          Browse the catalogue
        </Link>
      </Featured>
    </>
  )
}
