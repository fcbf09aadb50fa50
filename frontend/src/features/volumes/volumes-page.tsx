/** Volumes that outlived their service: size, age and former service; each can be deleted permanently. */
import '../../styles/ops.css'
import { useInfiniteQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { Volume } from '../../api/types'
import { Button } from '../../components/button'
import { ConfirmDialog } from '../../components/dialog'
import { ProblemPanel } from '../../components/problem-panel'
import { ServiceViews } from '../../components/service-views'
import { Empty, Loading, ShowMore, SkeletonCard } from '../../components/states'
import { TableHead } from '../../components/table-head'
import { Moment, TimeAgo } from '../../components/time'
import { useFollow } from '../../lib/follow'
import { sizeText } from '../../lib/format'
import { useLastError } from '../../lib/last-error'
import { isActive } from '../../lib/operations'
import { useMayChange } from '../../lib/session'
import { useDeleteVolume, volumesQuery } from './api/volumes'
import { volumeTexts } from './rules/texts'

function DeleteDialog({ volume, org, onClose }: { volume: Volume; org: string; onClose: () => void }): ReactElement {
  const follow = useFollow(org)
  const remove = useDeleteVolume(volume.id)
  return (
    <ConfirmDialog
      title={`Delete ${volume.name}?`}
      opened
      onClose={onClose}
      verb="Delete the volume"
      danger
      typeName={volume.name}
      busy={remove.isPending}
      problem={remove.error}
      onConfirm={() => follow(remove.mutateAsync(volume.name))}
    >
      <p>The data of {volume.service.name} on it is deleted. This cannot be undone.</p>
    </ConfirmDialog>
  )
}

function Row({
  volume,
  org,
  onDelete,
}: {
  volume: Volume
  org: string
  onDelete: (() => void) | undefined
}): ReactElement {
  const going = isActive(volume.operation)
  return (
    <tr>
      <td className="break">
        <b>{volume.name}</b>
      </td>
      <td data-l="Service">
        <Link to="/o/$org/services/$id" params={{ org, id: volume.service.id }}>
          {volume.service.name}
        </Link>{' '}
        <small className="dim">{volume.service.title}</small>
      </td>
      <td data-l="Size" className="num">
        {sizeText(volume.size) || 'unknown'}
      </td>
      <td data-l="Created">{volume.made_at ? <Moment at={volume.made_at} /> : 'unknown'}</td>
      <td data-l="Retained since">
        <TimeAgo at={volume.kept_since} />
      </td>
      <td data-l="Location">
        {volume.cluster.name} <small className="dim break">{volume.namespace}</small>
      </td>
      <td className="right">
        {onDelete && (
          <Button small busy={going} onClick={onDelete} aria-label={`Delete ${volume.name}`}>
            Delete
          </Button>
        )}
      </td>
    </tr>
  )
}

export function VolumesPage(): ReactElement {
  const { org } = useParams({ from: '/app/o/$org/volumes' })
  const [chosen, setChosen] = useState<Volume | null>(null)
  const mayChange = useMayChange()
  const query = useInfiniteQuery(volumesQuery(org))
  const error = useLastError(query)
  const volumes = query.data?.pages.flatMap((page) => page.results) ?? []
  return (
    <>
      <ServiceViews
        org={org}
        tab="Retained volumes"
        lead="Data of services that were uninstalled. Installing the same package under the old name reuses it."
      />
      {error !== null && !query.data && <ProblemPanel problem={error} onRetry={() => void query.refetch()} />}
      {query.isPending && error === null && (
        <Loading what="volumes" onRetry={() => void query.refetch()}>
          <SkeletonCard lines={5} />
        </Loading>
      )}
      {query.data && volumes.length === 0 && (
        <section className="card">
          <Empty title={volumeTexts.empty}>
            Volumes are listed here when you uninstall a service and keep its data.
          </Empty>
        </section>
      )}
      {volumes.length > 0 && (
        <section className="card">
          <table className="flat">
            <TableHead columns={['Volume', 'Service', 'Size', 'Created', 'Retained since', 'Location']} />
            <tbody>
              {volumes.map((volume) => (
                <Row
                  key={volume.id}
                  volume={volume}
                  org={org}
                  onDelete={mayChange ? () => setChosen(volume) : undefined}
                />
              ))}
            </tbody>
          </table>
          <ShowMore query={query} />
        </section>
      )}
      {chosen && <DeleteDialog volume={chosen} org={org} onClose={() => setChosen(null)} />}
    </>
  )
}
