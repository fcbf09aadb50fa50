/** The latest records of a topic. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { Button } from '../../../components/button'
import { Dialog } from '../../../components/dialog'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView } from '../../../components/states'
import { count, instant } from '../../../lib/format'
import { recordsQuery } from '../api/topics'
import { useService } from '../use-service'
import type { Topic } from './topic-dialogs'

const shown = (text: string | null) =>
  text ? <code>{text}</code> : <span className="dim">{text === null ? 'null' : 'empty'}</span>

export function RecordsDialog({ topic, onClose }: { topic: Topic; onClose: () => void }): ReactElement {
  const [partition, setPartition] = useState('')
  const query = useQuery(recordsQuery(useService().service.id, topic.name, partition ? Number(partition) : undefined))
  return (
    <Dialog title={`Latest records of ${topic.name}`} opened size="64rem" onClose={onClose}>
      <div className="row">
        <select
          className="in auto"
          aria-label="Partition"
          value={partition}
          onChange={({ target }) => setPartition(target.value)}
        >
          <option value="">Any partition</option>
          {[...Array(topic.partitions).keys()].map((number) => (
            <option key={number} value={number}>
              Partition {number}
            </option>
          ))}
        </select>
        <Button busy={query.isFetching} onClick={() => void query.refetch()}>
          Refresh
        </Button>
      </div>
      {query.isRefetchError && <ProblemPanel problem={query.error} alert />}
      <QueryView query={query} what="the records">
        {({ results, unread_partitions: unread }) => (
          <>
            {unread.length > 0 && (
              <p className="dim">
                This leaves out {count(unread.length, 'partition')}, from partition {unread[0]} on. Choose one to read
                it.
              </p>
            )}
            {results.length === 0 ? (
              <p className="dim">No records were found.</p>
            ) : (
              <table className="flat report">
                <thead>
                  <tr>
                    {['Time', 'Partition', 'Offset', 'Key', 'Value'].map((title) => (
                      <th key={title} scope="col">
                        {title}
                      </th>
                    ))}
                  </tr>
                </thead>
                <tbody>
                  {results.map((record) => (
                    <tr key={`${record.partition} ${record.offset}`}>
                      <td className="is-number">{record.at && instant(record.at, query.dataUpdatedAt)}</td>
                      <td data-l="Partition" className="is-number">
                        {record.partition}
                      </td>
                      <td data-l="Offset" className="is-number">
                        {record.offset}
                      </td>
                      <td data-l="Key" className="is-text">
                        {shown(record.key)}
                      </td>
                      <td data-l="Value" className="is-text">
                        {shown(record.value)}
                      </td>
                    </tr>
                  ))}
                </tbody>
              </table>
            )}
          </>
        )}
      </QueryView>
    </Dialog>
  )
}
