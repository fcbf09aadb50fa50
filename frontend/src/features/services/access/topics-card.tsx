/** The topics that the server has now, with what can be done to each. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { Button } from '../../../components/button'
import { Menu } from '../../../components/menu'
import { NeedsRealCluster } from '../../../components/needs-real-cluster'
import { QueryView } from '../../../components/states'
import { useMayChange } from '../../../lib/session'
import { reportQuery } from '../api/reports'
import { useDeleteTopic } from '../api/topics'
import { ReportTable } from '../reports/report-table'
import { useService } from '../use-service'
import { DeleteDataDialog } from './delete-data-dialog'
import { RecordsDialog } from './records-dialog'
import { ResetOffsetsDialog, RestoreTopicDialog, type Topic, TopicDialog } from './topic-dialogs'

const actions = ['Latest records', 'Change', 'Reset offsets', 'Restore', 'Delete'] as const

export function TopicsCard(): ReactElement {
  const { service } = useService()
  const query = useQuery(reportQuery(service.id, 'databases'))
  const remove = useDeleteTopic(service.id)
  const mayChange = useMayChange()
  const [{ action, topic }, open] = useState<{ action?: (typeof actions)[number] | 'Create'; topic?: Topic }>({})
  const isSimulated = service.cluster.is_practice
  const close = () => open({})
  return (
    <section className="card" aria-labelledby="topics">
      <header>
        <h2 id="topics">Topics</h2>
        {mayChange && (
          <div className="row end">
            <Button small disabled={isSimulated} onClick={() => open({ action: 'Restore' })}>
              Restore a topic
            </Button>
            <Button small onClick={() => open({ action: 'Create' })}>
              Create a topic
            </Button>
          </div>
        )}
      </header>
      <QueryView query={query} what="the topics">
        {(report) => (
          <ReportTable
            report={report}
            action={({ cells: [name = '', partitions, , settings = ''] }) =>
              mayChange && (
                <Menu
                  label={`Actions of ${name}`}
                  items={actions.map((label) => ({
                    label,
                    disabled:
                      isSimulated && label !== 'Change' && label !== 'Delete' ? 'Needs a real cluster' : undefined,
                    danger: label === 'Delete',
                    onSelect: () => open({ action: label, topic: { name, partitions: Number(partitions), settings } }),
                  }))}
                />
              )
            }
          />
        )}
      </QueryView>
      {isSimulated && (
        <NeedsRealCluster className="pad dim">
          These topics are simulated. You can create, change and delete them, but they have no records to read or
          restore.
        </NeedsRealCluster>
      )}
      {(action === 'Create' || action === 'Change') && <TopicDialog topic={topic} onClose={close} />}
      {action === 'Restore' && <RestoreTopicDialog topic={topic} onClose={close} />}
      {topic && action === 'Latest records' && <RecordsDialog topic={topic} onClose={close} />}
      {topic && action === 'Reset offsets' && <ResetOffsetsDialog topic={topic} onClose={close} />}
      {topic && action === 'Delete' && (
        <DeleteDataDialog noun="topic" name={topic.name} remove={remove} onClose={close}>
          Consumer groups lose their offsets in it, and its records can be recovered only from a backup.
        </DeleteDataDialog>
      )}
    </section>
  )
}
