/**
 * Items that need attention: problem, location, start time, impact and a button to fix it. Shows five at first.
 */
import { useRouter } from '@tanstack/react-router'
import { type MouseEvent, type ReactElement, useState } from 'react'
import type { Attention } from '../../../api/types'
import { Button } from '../../../components/button'
import { VerdictIcon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { Since, TextWithTimes } from '../../../components/time'
import { verdictLabels } from '../../../components/verdict'
import { useMayChange } from '../../../lib/session'
import { useDismissal } from '../api/attention'
import { attentionVerdict } from '../rules/attention'
import { homeTexts } from '../rules/texts'

function Line({ item, onDismiss }: { item: Attention; onDismiss?: (key: string) => void }): ReactElement {
  const router = useRouter()
  const { key, affected = [] } = item
  const verdict = attentionVerdict(item.kind)
  const go = (event: MouseEvent) => {
    if (event.metaKey || event.ctrlKey) return
    event.preventDefault()
    router.history.push(item.action.href)
  }
  const place = [item.service?.name, item.cluster && `on ${item.cluster.name}`]
    .filter((part) => part && !item.title.includes(part.replace(/^on /, '')))
    .join(' ')
  const where = [item.environment && `in ${item.environment}`, place].filter(Boolean).join(' ')
  return (
    <div className="act">
      <VerdictIcon verdict={verdict} label={item.kind === 'approval' ? 'Waiting' : verdictLabels[verdict]} />
      <div>
        <b>
          <a href={item.action.href} onClick={go}>
            {item.title}
          </a>
        </b>{' '}
        <span className="faint small">
          {where && `· ${where} `}
          {item.since && (
            <>
              · <Since at={item.since} />
            </>
          )}
        </span>
        {item.detail && (
          <p className="break">
            <TextWithTimes text={item.detail} />
          </p>
        )}
        {affected.length > 0 && <p className="break">{homeTexts.affected(affected.map(({ name }) => name))}</p>}
      </div>
      <div className="fix">
        {key && onDismiss && (
          <Button variant="quiet" small aria-label={`Dismiss: ${item.title}`} onClick={() => onDismiss(key)}>
            Dismiss
          </Button>
        )}
        <a className="btn sm" href={item.action.href} onClick={go}>
          {item.action.label}
        </a>
      </div>
    </div>
  )
}

export function AttentionCard({
  org,
  items,
  hasDismissed = false,
}: {
  org: string
  items: Attention[]
  hasDismissed?: boolean
}): ReactElement | null {
  const mayChange = useMayChange()
  const dismissal = useDismissal(org)
  const [all, setAll] = useState(false)
  const shown = all ? items : items.slice(0, 5)
  const showDismissed = hasDismissed && mayChange && (
    <Button variant="quiet" small onClick={() => dismissal.mutate(null)}>
      Show dismissed items
    </Button>
  )
  if (items.length === 0) return showDismissed ? <div>{showDismissed}</div> : null
  return (
    <section className="card" aria-labelledby="need-head">
      <header>
        <h2 id="need-head">Needs attention</h2>
        <span className="faint small">most severe first</span>
        <span className="end">{showDismissed}</span>
      </header>
      {dismissal.error ? <ProblemPanel problem={dismissal.error} alert /> : null}
      {shown.map((item) => (
        <Line
          key={item.key ?? `${item.kind}-${item.action.href}`}
          item={item}
          onDismiss={mayChange ? dismissal.mutate : undefined}
        />
      ))}
      {items.length > shown.length && (
        <div className="act">
          <span />
          <Button variant="quiet" small onClick={() => setAll(true)}>
            Show {items.length - shown.length} more
          </Button>
        </div>
      )}
    </section>
  )
}
