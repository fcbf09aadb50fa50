/** Confirms reapplying the current version, plan and values. */
import { type ReactElement, useState } from 'react'
import type { Service } from '../../../api/types'
import { ConfirmDialog } from '../../../components/dialog'
import { HookTimeoutField } from '../../../components/hook-timeout-field'
import { useFollow } from '../../../lib/follow'
import { hookTimeoutError } from '../../../lib/hook-timeout'
import { useRetry } from '../../../lib/retry'
import { useMayOperate } from '../../../lib/session'

export function RetryDialog({
  service,
  org,
  opened,
  onClose,
}: {
  service: Service
  org: string
  opened: boolean
  onClose: () => void
}): ReactElement | null {
  const mayOperate = useMayOperate()
  const follow = useFollow(org)
  const [hookTimeout, setHookTimeout] = useState('')
  const retry = useRetry({
    subject: { type: 'service', id: service.id, name: service.name },
    generation: service.desired.generation,
  })
  if (!mayOperate || service.state !== 'present') return null
  const close = () => {
    retry.reset()
    setHookTimeout('')
    onClose()
  }
  return (
    <ConfirmDialog
      title={`Retry ${service.name}?`}
      opened={opened}
      onClose={close}
      verb="Retry"
      busy={retry.isPending}
      problem={retry.error}
      disabled={hookTimeoutError(hookTimeout) !== null}
      onConfirm={() => follow(retry.mutateAsync({ hookTimeout }))}
    >
      <div className="stack">
        <p>The current version, plan and values are applied again. Anything that already matches is not changed.</p>
        <HookTimeoutField
          value={hookTimeout}
          whenEmpty="It also applies to later changes. Leave empty to keep the current limit."
          onChange={setHookTimeout}
        />
      </div>
    </ConfirmDialog>
  )
}
