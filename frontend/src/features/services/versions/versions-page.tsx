/** Versions: the gate of a model server, drift and retraining. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { ModelVersions } from '../../../api/types'
import { ButtonLink } from '../../../components/button'
import { Empty, QueryView, SkeletonCard } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { useMayChange } from '../../../lib/session'
import { modelVersionsQuery } from '../api/model-versions'
import { useService } from '../use-service'
import { DriftCard } from './drift-card'
import { VersionRow } from './version-row'
import './versions.css'

const signOffs = ['no approval', 'one approval', 'two approvals']

function Configure({ children }: { children: string }): ReactElement | null {
  const { service, org } = useService()
  if (!useMayChange() || service.state !== 'present') return null
  return (
    <span className="end">
      <ButtonLink
        small
        to="/o/$org/services/$id/settings/configuration"
        params={{ org, id: service.id }}
        search={{ do: 'change' }}
        hash="promotion"
      >
        {children}
      </ButtonLink>
    </span>
  )
}

function GateCard({ gate: { model, problem, results, approvals_needed } }: { gate: ModelVersions }): ReactElement {
  return (
    <section className="card" aria-labelledby="gate">
      <header>
        <h2 id="gate">Promotion rules</h2>
        {model && (
          <span className="faint small break">
            of {model}, with {signOffs[approvals_needed]}
          </span>
        )}
        <Configure>{model ? 'Change the rules' : 'Set up rules'}</Configure>
      </header>
      {problem && (
        <p className="pad break" role="status">
          <Verdict verdict="degraded">On hold</Verdict> {problem}
        </p>
      )}
      {results.length > 0 ? (
        <table className="flat">
          <TableHead columns={['Version', 'Stage', 'Metrics', 'Approved by']} />
          <tbody>
            {results.map((version) => (
              <VersionRow key={version.id} version={version} />
            ))}
          </tbody>
        </table>
      ) : (
        <p className="pad dim break">
          {model
            ? `No version yet. Add one to the model ${model} in MLflow: it appears here soon after its run ends.`
            : 'Versions are set manually. Promotion rules take them from MLflow via thresholds, approval and a canary.'}
        </p>
      )}
    </section>
  )
}

function RetrainingCard({
  gate: { retraining_job: job, retraining_note: note, retrainings },
}: {
  gate: ModelVersions
}): ReactElement {
  const { org } = useService()
  return (
    <section className="card" aria-labelledby="retraining">
      <header>
        <h2 id="retraining">Retraining</h2>
        {!job && <Configure>Choose a job</Configure>}
      </header>
      <div className="pad stack break">
        <p className="dim">
          {job ? note || `The job ${job} runs when the inputs drift.` : 'Drift raises an alert, but starts no job.'}
        </p>
        {retrainings.map((one) => (
          <p key={one.at}>
            <Link to="/o/$org/services/$id/runs" params={{ org, id: one.job_id }}>
              Run {one.run} of {one.job}
            </Link>
            , <TimeAgo at={one.at} />. {one.reason}
          </p>
        ))}
      </div>
    </section>
  )
}

export function VersionsPage(): ReactElement {
  const { service } = useService()
  return (
    <QueryView
      query={useQuery(modelVersionsQuery(service.id))}
      what="the versions"
      skeleton={<SkeletonCard lines={6} />}
      isEmpty={(gate) => !gate.is_offered}
      empty={<Empty title="This service has no model versions" />}
    >
      {(gate) => (
        <>
          <GateCard gate={gate} />
          {gate.traffic.length > 0 && <DriftCard traffic={gate.traffic} />}
          {gate.model && <RetrainingCard gate={gate} />}
        </>
      )}
    </QueryView>
  )
}
