/** What the server does now, such as its running queries or the lag of its consumers. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Report, ReportLine } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { NeedsRealCluster } from '../../../components/needs-real-cluster'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView } from '../../../components/states'
import { useMayOperate } from '../../../lib/session'
import { reportQuery, reportsQuery, useCancelRow } from '../api/reports'
import { ReportTable } from './report-table'

function Chosen({ service, report }: { service: string; report: ReportLine }): ReactElement {
  const query = useQuery(reportQuery(service, report.name))
  const cancel = useCancelRow(service, report.name)
  const mayCancel = useMayOperate() && report.can_cancel
  const [asked, setAsked] = useState<Report['rows'][number]>()
  const close = () => {
    cancel.reset()
    setAsked(undefined)
  }
  return (
    <>
      <div className="pad row">
        <p className="grow dim">{report.summary}</p>
        <Button small busy={query.isFetching} onClick={() => void query.refetch()}>
          Refresh
        </Button>
      </div>
      {query.isRefetchError && <ProblemPanel problem={query.error} alert />}
      <QueryView query={query} what="the report">
        {(found) => (
          <ReportTable
            report={found}
            action={(row) =>
              mayCancel && (
                <Button small onClick={() => setAsked(row)}>
                  Cancel
                </Button>
              )
            }
          />
        )}
      </QueryView>
      {asked && (
        <ConfirmDialog
          title="Cancel this statement"
          opened
          danger
          verb="Cancel the statement"
          keep="Let it run"
          busy={cancel.isPending}
          problem={cancel.error}
          onClose={close}
          onConfirm={() => cancel.mutate(asked.id, { onSuccess: close })}
        >
          <p>Its client gets an error, and its transaction is rolled back.</p>
          <code className="break">{asked.cells[0]}</code>
        </ConfirmDialog>
      )}
    </>
  )
}

export function ReportsCard({ service, isPractice }: { service: string; isPractice: boolean }): ReactElement | null {
  const reports = useQuery(reportsQuery(service)).data?.results.filter(({ name }) => name !== 'databases') ?? []
  const [name, setName] = useState<string>()
  const chosen = reports.find((one) => one.name === name)
  if (reports.length === 0) return null
  return (
    <section className="card" aria-labelledby="reports">
      <header>
        <h2 id="reports">{reports.some(({ name }) => name === 'locks') ? 'Slow queries and locks' : 'Diagnostics'}</h2>
      </header>
      {isPractice ? (
        <NeedsRealCluster className="pad dim">
          These reports need a real server, which a practice cluster does not run:{' '}
          {reports.map(({ title }) => title).join(', ')}.
        </NeedsRealCluster>
      ) : (
        <div className="pad chips" role="group" aria-label="Report">
          {reports.map((one) => (
            <button
              key={one.name}
              type="button"
              className="chip"
              aria-pressed={one === chosen}
              onClick={() => setName(one.name)}
            >
              {one.title}
            </button>
          ))}
        </div>
      )}
      {chosen && <Chosen key={chosen.name} service={service} report={chosen} />}
    </section>
  )
}
