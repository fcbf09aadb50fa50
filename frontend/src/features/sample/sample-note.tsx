/** On the sample project's page: that it is simulated, what to look at, and its removal. */
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { type ReactElement, useEffect, useState } from 'react'
import { Button, ButtonLink } from '../../components/button'
import { ConfirmDialog } from '../../components/dialog'
import { NeedsRealCluster } from '../../components/needs-real-cluster'
import { useLimit, useMayChangeAnywhere } from '../../lib/limit'
import { isActive, operationTitle } from '../../lib/operations'
import { providersQuery } from '../../lib/providers'
import { useMayOperate } from '../../lib/session'
import { sampleQuery, useSampleRequest } from './api'
import { SampleButton } from './sample-button'

export function SampleNote({ org }: { org: string }): ReactElement {
  const mayChange = useMayChangeAnywhere()
  const mayOperate = useMayOperate()
  const sample = useQuery({ ...sampleQuery(org), enabled: !useLimit() }).data
  const remove = useSampleRequest(org, 'delete')
  const [isRemoving, setRemoving] = useState(false)
  const { operation, waiting_model_id: model, grant } = sample ?? {}
  const queryClient = useQueryClient()
  const provider = grant?.provider
  // The provider's pages open only for one in this list, which may be older than the sample.
  useEffect(() => {
    if (provider) void queryClient.invalidateQueries({ queryKey: providersQuery.queryKey })
  }, [provider, queryClient])
  return (
    <>
      <section className="note" aria-label="Sample project" style={{ flexWrap: 'wrap' }}>
        <NeedsRealCluster className="break">
          <b>This sample is simulated.</b>{' '}
          <span className="dim">No container runs on its practice cluster, which is removed with it.</span>
        </NeedsRealCluster>
        <span className="row" style={{ flexBasis: '100%' }}>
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
          {grant && (
            <ButtonLink small to="/o/$org/services/$id/settings/support" params={{ org, id: grant.service_id }}>
              Managed service: customer's view
            </ButtonLink>
          )}
          {grant && mayOperate && (
            <ButtonLink small to="/p/$provider/managed/$grant" params={{ provider: grant.provider, grant: grant.id }}>
              Managed service: provider's view
            </ButtonLink>
          )}
          {mayChange && (
            <Button small variant="danger" onClick={() => setRemoving(true)}>
              Remove the sample
            </Button>
          )}
        </span>
      </section>
      <ConfirmDialog
        title="Remove the sample?"
        opened={isRemoving}
        onClose={() => {
          setRemoving(false)
          remove.reset()
        }}
        verb="Remove"
        danger
        busy={remove.isPending}
        problem={remove.error}
        onConfirm={() => remove.mutate()}
      >
        <p>
          This deletes the project, its provider, and its practice cluster with every service on it, also those that you
          have added. Services on other clusters stay. You can create the sample again.
        </p>
      </ConfirmDialog>
    </>
  )
}
