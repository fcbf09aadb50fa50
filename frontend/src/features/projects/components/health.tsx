/** The worst health of an environment's services. */
import type { ReactElement } from 'react'
import type { Environment } from '../../../api/types'
import { Verdict } from '../../../components/verdict'

export function Health({ environment }: { environment: Environment | undefined }): ReactElement {
  if (!environment?.service_count) return <span className="faint">No services</span>
  return <Verdict verdict={environment.verdict} />
}
