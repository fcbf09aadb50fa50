/** The one click that furnishes a practice cluster with the sample project. */
import type { ReactElement } from 'react'
import { Button } from '../../components/button'
import { ProblemPanel } from '../../components/problem-panel'
import { useMayChange } from '../../lib/session'
import { useSampleRequest } from './api'

export function SampleButton({ org, label = 'Try the sample project' }: { org: string; label?: string }): ReactElement {
  const furnish = useSampleRequest(org, 'post')
  const mayChange = useMayChange()
  return (
    <>
      <Button busy={furnish.isPending} disabled={!mayChange} onClick={() => furnish.mutate()}>
        {label}
      </Button>
      {furnish.error && <ProblemPanel problem={furnish.error} alert />}
    </>
  )
}
