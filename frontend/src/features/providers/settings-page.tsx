/** For providers: the CI jobs that may publish. */
import '../../styles/ops.css'
import { useParams } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { PageHead } from '../../components/page'
import { JobsCard } from './components/jobs-card'

export function SettingsPage(): ReactElement {
  const { provider } = useParams({ from: '/app/p/$provider/settings' })
  return (
    <>
      <PageHead title="Settings" lead="Who may publish for this provider without a stored secret." />
      <JobsCard provider={provider} />
    </>
  )
}
