/**
 * Items that need attention: problem, location, start time, impact and a button to fix it. Shows at most five.
 */
import { useRouter } from '@tanstack/react-router'
import { type MouseEvent, type ReactElement, useState } from 'react'
import type { Attention } from '../../../api/types'
import { Button } from '../../../components/button'
import { VerdictIcon } from '../../../components/icon'
import { Since, TextWithTimes } from '../../../components/time'
import { verdictLabels } from '../../../components/verdict'
import { attentionVerdict } from '../rules/attention'

function Line({ item }: { item: Attention }): ReactElement {
  const router = useRouter()
  const verdict = attentionVerdict(item.kind)
  const go = (event: MouseEvent) => {
    if (event.metaKey || event.ctrlKey) return
    event.preventDefault()
    router.history.push(item.action.href)
  }
  const place = [item.service?.name, item.cluster && `on ${item.cluster.name}`]
    .filter((part) => part && !item.title.includes(part.replace(/^on /, '')))
    .join(' ')
  return (
    <div className="act">
      <VerdictIcon verdict={verdict} label={verdictLabels[verdict]} />
      <div>
        <b>
          <a href={item.action.href} onClick={go}>
            {item.title}
          </a>
        </b>{' '}
        <span className="faint small">
          {place && `· ${place} `}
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
      </div>
      <div className="fix">
        <a className="btn sm" href={item.action.href} onClick={go}>
          {item.action.label}
        </a>
      </div>
    </div>
  )
}

export function AttentionCard({ items }: { items: Attention[] }): ReactElement {
  const [all, setAll] = useState(false)
  const shown = all ? items : items.slice(0, 5)
  return (
    <section className="card" aria-labelledby="need-head">
      <header>
        <h2 id="need-head">Needs attention</h2>
        <span className="faint small">most severe first</span>
      </header>
      {shown.map((item, i) => (
        <Line key={`${item.kind}-${item.operation?.id ?? item.service?.id ?? item.cluster?.id ?? i}`} item={item} />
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
