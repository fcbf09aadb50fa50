/** A stack: three summary facts, its services and their bindings. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Stack, StackMember } from '../../api/types'
import { Button, ButtonLink } from '../../components/button'
import { Icon } from '../../components/icon'
import { ManagedNote, ManagedTag } from '../../components/managed-by'
import { OpenButton } from '../../components/open-button'
import { PageHead } from '../../components/page'
import { PracticeTag } from '../../components/practice-tag'
import { RestoreButton } from '../../components/restore-button'
import { QueryView, SkeletonCard } from '../../components/states'
import { Tile } from '../../components/tile'
import { Moment, TextWithTimes } from '../../components/time'
import { Verdict } from '../../components/verdict'
import { isActive, operationTitle, progressSentence } from '../../lib/operations'
import { referenceOf } from '../../lib/packages'
import { pagesQuery } from '../../lib/service-pages'
import { useMayChange } from '../../lib/session'
import { stackQuery } from '../../lib/subjects'
import { ChangeDialog } from './components/change-dialog'
import { UninstallStackDialog } from './components/uninstall-dialog'
import { absenceLabel, boundTo, desiredText, healthView } from './rules/stack'
import { stackTexts } from './rules/texts'

function Notes({ stack, org }: { stack: Stack; org: string }): ReactElement | null {
  const { operation } = stack
  if (stack.state === 'uninstalled') {
    return (
      <section className="note v-suspended">
        <div>
          <p>
            <b>{stackTexts.uninstalled}</b>
          </p>
          <p className="dim">Retained data is reused when the same stack is installed under this name.</p>
        </div>
      </section>
    )
  }
  if (!operation || operation.state === 'succeeded' || operation.state === 'superseded') return null
  const link = (label: string) => (
    <ButtonLink small to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
      {label}
    </ButtonLink>
  )
  if (isActive(operation))
    return (
      <section className="note v-progressing" role="status">
        <div className="grow">
          <b>{operationTitle(operation)}</b>
        </div>
        {link('View operation')}
      </section>
    )
  return (
    <section className={`note v-${operation.state === 'failed' ? 'failed' : 'suspended'}`}>
      <div className="grow">
        <p>
          <b>{operationTitle(operation)}</b>
        </p>
        {operation.error && <p className="dim break">{operation.error.title}</p>}
      </div>
      {link('View details')}
    </section>
  )
}

function Facts({ stack }: { stack: Stack }): ReactElement {
  const view = healthView(stack)
  return (
    <section className="facts" aria-label="Requested, in progress and current state">
      <div>
        <h2>Requested</h2>
        <p className="big">{desiredText(stack)}</p>
        <p className="small dim">
          {stack.package.title}, package {stack.version}
        </p>
      </div>
      <div>
        <h2>{isActive(stack.operation) ? 'In progress' : 'Last operation'}</h2>
        <p className="big">{stack.operation ? progressSentence(stack.operation) : 'None'}</p>
      </div>
      <div className={`seen v-${view.verdict}`}>
        <h2>Current state</h2>
        <p className="big" role="status">
          <Verdict verdict={view.verdict}>{stack.state === 'uninstalled' ? 'Uninstalled' : undefined}</Verdict>
        </p>
        <p className="small break">
          <TextWithTimes text={view.text} />
        </p>
      </div>
    </section>
  )
}

function Row({ stack, member, org }: { stack: Stack; member: StackMember; org: string }): ReactElement {
  const bound = boundTo(stack, member)
  const name =
    member.state === 'planned' ? (
      <span>{member.name}</span>
    ) : (
      <Link to="/o/$org/services/$id" params={{ org, id: member.id }}>
        {member.name}
      </Link>
    )
  return (
    <tr>
      <td>
        <div className="who">
          <Tile iconUrl={member.package.icon_url} />
          <span>
            {name}
            <small>{member.title}</small>
          </span>
        </div>
      </td>
      <td>
        {member.state === 'present' ? (
          <Verdict verdict={member.verdict} />
        ) : (
          <span className="dim">{absenceLabel(member)}</span>
        )}
        {member.state === 'present' && member.reason && member.verdict !== 'healthy' && (
          <div className="small dim break">
            <TextWithTimes text={member.reason} />
          </div>
        )}
      </td>
      <td data-l="Bound to">
        {bound.length === 0 ? (
          <span className="faint">no other member</span>
        ) : (
          <span className="bonds">
            {bound.map((each) => (
              <span key={each.id} className="tag">
                <Icon name="link" />
                {each.title}
                {each.gone && ' (gone)'}
              </span>
            ))}
          </span>
        )}
      </td>
      <td data-l="Plan">{member.plan || '–'}</td>
    </tr>
  )
}

/** The way into an application: its page, and its administrator's login. */
function Application({ member, org }: { member: StackMember; org: string }): ReactElement {
  const pages = useQuery(pagesQuery(member.id)).data
  return (
    <section className="note v-suspended">
      <p className="grow">Open {member.title}, and sign in as its administrator.</p>
      <ButtonLink to="/o/$org/services/$id/connect" params={{ org, id: member.id }}>
        Show the login
      </ButtonLink>
      {pages && <OpenButton pages={pages} />}
    </section>
  )
}

function Ready({ stack, org }: { stack: Stack; org: string }): ReactElement {
  const search = useSearch({ from: '/app/o/$org/stacks/$id' })
  const navigate = useNavigate()
  const mayChange = useMayChange()
  const go = (what?: 'uninstall' | 'change') =>
    void navigate({
      to: '/o/$org/stacks/$id',
      params: { org, id: stack.id },
      search: what ? { do: what } : {},
      replace: !what,
    })
  const application = stack.members.find((each) => each.is_application && each.verdict === 'healthy')
  const again = stack.restorable_until ? (
    <RestoreButton noun="stacks" subject={stack} org={org} />
  ) : (
    <ButtonLink
      variant="main"
      to="/o/$org/catalogue/$package/install"
      params={{ org, package: referenceOf(stack.package) }}
      search={{
        plan: stack.plan || undefined,
        cluster: stack.cluster.id,
        name: stack.name,
        namespace: stack.namespace,
        from: stack.id,
      }}
    >
      <Icon name="plus" />
      Install again
    </ButtonLink>
  )
  return (
    <>
      <PageHead
        title={stack.name}
        crumbs={[{ label: 'Stacks', link: { to: '/o/$org/stacks', params: { org } } }]}
        tile={<Tile iconUrl={stack.package.icon_url} size="lg" />}
        acts={
          mayChange &&
          (stack.state === 'uninstalled' ? (
            again
          ) : (
            <>
              <Button onClick={() => go('change')}>
                <Icon name="edit" />
                Change or scale
              </Button>
              <Button variant="danger" onClick={() => go('uninstall')}>
                <Icon name="trash" />
                Uninstall the stack
              </Button>
            </>
          ))
        }
        lead={
          <>
            {stack.package.title} on{' '}
            <Link to="/o/$org/clusters/$id" params={{ org, id: stack.cluster.id }}>
              {stack.cluster.name}
            </Link>
            <PracticeTag cluster={stack.cluster} /> · namespace <code>{stack.namespace}</code> · installed{' '}
            <Moment at={stack.created_at} />
            {stack.created_by ? ` by ${stack.created_by}` : ''}
            <ManagedTag by={stack.managed_by} />
          </>
        }
      />
      <Notes stack={stack} org={org} />
      {stack.state === 'present' && <ManagedNote by={stack.managed_by} />}
      {application && <Application member={application} org={org} />}
      <Facts stack={stack} />
      <section className="card" aria-labelledby="members-head">
        <header>
          <h2 id="members-head">Services</h2>
          <span className="faint small">each can also be changed individually</span>
        </header>
        {stack.members.length === 0 ? (
          <p className="pad dim">It has no services.</p>
        ) : (
          <table className="flat">
            <thead>
              <tr>
                <th>Service</th>
                <th>Health</th>
                <th>Bound to</th>
                <th>Plan</th>
              </tr>
            </thead>
            <tbody>
              {stack.members.map((member) => (
                <Row key={member.member} stack={stack} member={member} org={org} />
              ))}
            </tbody>
          </table>
        )}
      </section>
      <UninstallStackDialog
        stack={stack}
        org={org}
        opened={search.do === 'uninstall' && stack.state === 'present'}
        onClose={() => go()}
      />
      <ChangeDialog
        stack={stack}
        org={org}
        opened={search.do === 'change' && stack.state === 'present' && mayChange}
        onClose={() => go()}
      />
    </>
  )
}

export function StackPage(): ReactElement {
  const { org, id } = useParams({ from: '/app/o/$org/stacks/$id' })
  const query = useQuery(stackQuery(id))
  return (
    <QueryView
      page
      query={query}
      what="the stack"
      skeleton={
        <>
          <SkeletonCard lines={2} />
          <SkeletonCard lines={3} />
          <SkeletonCard lines={6} />
        </>
      }
    >
      {(stack) => <Ready stack={stack} org={org} />}
    </QueryView>
  )
}
