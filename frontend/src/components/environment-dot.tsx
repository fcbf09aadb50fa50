/** The health of an environment as an icon, before its name or that of its project. */
import type { ReactElement } from 'react'
import type { Environment } from '../api/types'
import { Icon, VerdictIcon } from './icon'
import { verdictLabels } from './verdict'

export function EnvironmentDot({ environment }: { environment: Environment | undefined }): ReactElement {
  if (!environment?.service_count) return <Icon name="todo" label="No services" />
  return <VerdictIcon verdict={environment.verdict} label={verdictLabels[environment.verdict]} />
}
