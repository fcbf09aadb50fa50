/** For providers: where their packages are installed. */
import '../../styles/ops.css'
import { useParams } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { PageHead } from '../../components/page'
import { InstallsCard } from './components/installs-card'

export function InstallsPage(): ReactElement {
  const { provider } = useParams({ from: '/app/p/$provider/installs' })
  return (
    <>
      <PageHead title="Installs" lead="Where your packages run, in which version, and how healthy they are." />
      <InstallsCard provider={provider} />
    </>
  )
}
