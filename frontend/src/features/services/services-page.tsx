/** The service list: sorted and filtered on the server, with bulk actions. */
import '../../styles/ops.css'
import { useInfiniteQuery } from '@tanstack/react-query'
import { useNavigate, useParams, useSearch } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { ServiceSummary } from '../../api/types'
import { Button, ButtonLink } from '../../components/button'
import { Icon } from '../../components/icon'
import { ProblemPanel } from '../../components/problem-panel'
import { ServiceViews } from '../../components/service-views'
import { useStableOrder } from '../../components/stable-order'
import { Empty, Loading, SkeletonCard } from '../../components/states'
import { count } from '../../lib/format'
import { useLastError } from '../../lib/last-error'
import { isFiltered, type ServiceFilters } from '../../lib/service-filters'
import { servicesQuery } from '../../lib/services'
import { useMayChange } from '../../lib/session'
import { sharedTexts } from '../../lib/texts'
import { BulkDialog } from './components/bulk-dialog'
import { ListFilters } from './components/list-filters'
import { ServiceTable } from './components/service-table'
import type { BulkVerb } from './rules/bulk'
import { serviceTexts } from './rules/texts'

export function ServicesPage(): ReactElement {
  const { org } = useParams({ from: '/app/o/$org/services' })
  const filters = useSearch({ from: '/app/o/$org/services' })
  const navigate = useNavigate()
  const mayChange = useMayChange()
  const query = useInfiniteQuery(servicesQuery(org, filters))
  const error = useLastError(query)
  const services = query.data?.pages.flatMap((page) => page.results) ?? []
  const filtered = isFiltered(filters)
  const none = query.data !== undefined && services.length === 0 && !filtered
  const go = (search: ServiceFilters) =>
    void navigate({ to: '/o/$org/services', params: { org }, search, replace: true })
  const install = (
    <ButtonLink variant="main" to="/o/$org/catalogue" params={{ org }}>
      <Icon name="plus" />
      Install a service
    </ButtonLink>
  )
  return (
    <>
      <ServiceViews
        org={org}
        filters={filters}
        lead={
          filters.state === 'uninstalled' ? serviceTexts.uninstalledList : 'Everything that runs for this organization.'
        }
        acts={mayChange && !none ? install : undefined}
      />
      {!none && <ListFilters org={org} filters={filters} choose={(change) => go({ ...filters, ...change })} />}
      {error !== null && !query.data && <ProblemPanel problem={error} onRetry={() => void query.refetch()} />}
      {query.isPending && error === null && (
        <Loading what="services" onRetry={() => void query.refetch()}>
          <SkeletonCard lines={8} />
        </Loading>
      )}
      {query.data && services.length === 0 && (
        <section className="card">
          {filtered ? (
            <Empty
              title={serviceTexts.noMatch(filters.q)}
              action={<Button onClick={() => go({ sort: filters.sort })}>Clear filters</Button>}
            >
              Other filters may show more.
            </Empty>
          ) : (
            <Empty title={sharedTexts.noServices} action={mayChange ? install : undefined}>
              A service is a database, a stream or a cache that runs on one of your clusters. Choose one in the
              catalogue.
            </Empty>
          )}
        </section>
      )}
      {services.length > 0 && (
        // A different sort or filter is a new list: the previous order is not preserved.
        <Listing
          key={JSON.stringify(filters)}
          org={org}
          services={services}
          filters={filters}
          go={go}
          mayChange={mayChange && filters.state !== 'uninstalled'}
          more={
            query.hasNextPage ? (
              <Button busy={query.isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
                Show more
              </Button>
            ) : null
          }
        />
      )}
    </>
  )
}

/** Re-sorting is deferred while the list is hovered or focused. */
function Listing({
  org,
  services,
  filters,
  go,
  mayChange,
  more,
}: {
  org: string
  services: ServiceSummary[]
  filters: ServiceFilters
  go: (search: ServiceFilters) => void
  mayChange: boolean
  more: ReactElement | null
}): ReactElement {
  const order = useStableOrder(services, (service) => service.id)
  const [ids, setIds] = useState<ReadonlySet<string>>(new Set())
  const [asking, setAsking] = useState<{ verb: BulkVerb; services: ServiceSummary[] } | null>(null)
  const set = (changed: string[], selected: boolean) =>
    setIds((now) => {
      const next = new Set(now)
      for (const id of changed)
        if (selected) next.add(id)
        else next.delete(id)
      return next
    })
  const chosen = order.items.filter((service) => ids.has(service.id))
  const ask = (verb: BulkVerb) => setAsking({ verb, services: chosen })
  return (
    <>
      <section className="card" aria-label="Services" {...order.watch}>
        {order.waiting > 0 && (
          <div className="pad">
            <Button small variant="quiet" onClick={order.show}>
              {count(order.waiting, 'change')}, show
            </Button>
          </div>
        )}
        <ServiceTable
          org={org}
          services={order.items}
          sort={filters.sort}
          onSort={(sort) => go({ ...filters, sort })}
          selection={mayChange ? { ids, set } : undefined}
        />
        {more && <div className="pad">{more}</div>}
      </section>
      {chosen.length > 0 && (
        <div className="paybar" role="region" aria-label="Selected services">
          <b className="grow" role="status">
            {serviceTexts.selected(chosen.length)}
          </b>
          <Button variant="quiet" onClick={() => setIds(new Set())}>
            Clear
          </Button>
          <Button onClick={() => ask('retry')}>Retry</Button>
          <Button variant="danger" onClick={() => ask('uninstall')}>
            Uninstall
          </Button>
        </div>
      )}
      {asking && (
        <BulkDialog
          verb={asking.verb}
          services={asking.services}
          org={org}
          onClose={(begun) => {
            set(begun, false)
            setAsking(null)
          }}
        />
      )}
    </>
  )
}
