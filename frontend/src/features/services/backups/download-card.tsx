/** Saves a service's data in its engine's own format. */
import { useMutation } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { Button } from '../../../components/button'
import { ProblemPanel } from '../../../components/problem-panel'
import { useMayChange } from '../../../lib/session'
import { downloadData } from '../api/volume-backups'
import { useService } from '../use-service'
import { backupTexts } from './rules/texts'

export function DownloadCard(): ReactElement | null {
  const { service } = useService()
  const download = useMutation({ mutationFn: downloadData })
  if (!useMayChange()) return null
  return (
    <section className="card" aria-labelledby="download-data">
      <header>
        <h2 id="download-data">Export data</h2>
        <Button small className="end" busy={download.isPending} onClick={() => download.mutate(service.id)}>
          Download the data
        </Button>
      </header>
      {download.error && <ProblemPanel problem={download.error} alert />}
      <p className="pad dim">{backupTexts.download}</p>
    </section>
  )
}
