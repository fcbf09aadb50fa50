/** On the sample project's page: that it is simulated, what to do next, and its removal. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { Button, ButtonLink } from '../../components/button'
import { ProblemPanel } from '../../components/problem-panel'
import { useLimit, useMayChangeAnywhere } from '../../lib/limit'
import { isActive, operationTitle } from '../../lib/operations'
import { sampleQuery, useSampleRequest } from './api'
import { SampleButton } from './sample-button'

export function SampleNote({ org }: { org: string }): ReactElement {
  const mayChange = useMayChangeAnywhere()
  const sample = useQuery({ ...sampleQuery(org), enabled: !useLimit() }).data
  const remove = useSampleRequest(org, 'delete')
  const { operation, waiting_model_id: model } = sample ?? {}
  return (
    <>
      <section className="note" aria-label="Sample project" style={{ flexWrap: 'wrap' }}>
        <p className="grow break" style={{ flexBasis: '16rem' }}>
          <b>This sample is simulated.</b>{' '}
          <span className="dim">No container runs on its practice cluster, which is removed with it.</span>
        </p>
        <span className="row">
          {operation && (
            <ButtonLink small to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
              {operationTitle(operation)}
            </ButtonLink>
          )}
          {mayChange && operation?.kind === 'furnish_sample' && !isActive(operation) && (
            <SampleButton org={org} label="Complete the sample" />
          )}
          {model && (
            <ButtonLink small to="/o/$org/services/$id/versions" params={{ org, id: model }}>
              Review the waiting model
            </ButtonLink>
          )}
          {mayChange && (
            <Button small variant="danger" busy={remove.isPending} onClick={() => remove.mutate()}>
              Remove the sample
            </Button>
          )}
        </span>
      </section>
      {remove.error && <ProblemPanel problem={remove.error} alert />}
    </>
  )
}
