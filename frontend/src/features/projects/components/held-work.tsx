/** What a copy holds back because it has its source's credentials, and the way to accept those. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { api } from '../../../api/client'
import type { EnvironmentDetail } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { VerdictIcon } from '../../../components/icon'
import { useMayChangeAnywhere } from '../../../lib/limit'

export function HeldWork({ environment }: { environment: EnvironmentDetail }): ReactElement | null {
  const mayChange = useMayChangeAnywhere()
  const queryClient = useQueryClient()
  const [isAsking, setAsking] = useState(false)
  const accept = useMutation({
    mutationFn: () => api.post('/environments/{id}/accept-credentials/', { path: { id: environment.id } }),
    onSuccess: () => setAsking(false),
    onSettled: () => queryClient.invalidateQueries({ queryKey: ['environment'] }),
  })
  const credentials = [...new Set(environment.held.flatMap((hold) => hold.credentials))]
  if (credentials.length === 0) return null
  return (
    <section className="note v-suspended" aria-label="Paused workers">
      <VerdictIcon verdict="suspended" />
      <div className="grow break held-work">
        <b>Workers and release commands are paused in this copy</b>
        {environment.held
          .filter((hold) => hold.credentials.length > 0)
          .map((hold) => (
            <p key={hold.service}>
              {hold.service} has its source’s {hold.credentials.join(', ')}, so it does not run {hold.work.join(' or ')}
              .
            </p>
          ))}
        <p className="dim">Replace or remove each on the app’s Variables tab, and they start.</p>
        {mayChange && (
          <p>
            <Button small onClick={() => setAsking(true)}>
              Accept the credentials
            </Button>
          </p>
        )}
      </div>
      <ConfirmDialog
        title={`Run ${environment.name} with its source’s credentials`}
        verb="Accept and start"
        danger
        opened={isAsking}
        busy={accept.isPending}
        problem={accept.error}
        onClose={() => setAsking(false)}
        onConfirm={() => accept.mutate()}
      >
        Its workers and release commands start with {credentials.join(', ')}. What they send or charge with those is
        real.
      </ConfirmDialog>
    </section>
  )
}
