/** Who was notified of an open alert, and which notifications failed. */

import { useQuery } from '@tanstack/react-query'
import { Fragment, type ReactElement } from 'react'
import type { Notice } from '../../../api/types'
import { Moment } from '../../../components/time'
import { alertQuery } from '../../../lib/alerts'
import { lastNotices } from '../rules/notices'
import { alertTexts } from '../rules/texts'

function NoticeState({ notice }: { notice: Notice }): ReactElement {
  const { name } = notice.channel
  if (notice.state === 'waiting') return <>Waiting to be sent to {name}</>
  if (notice.state === 'failed') {
    return <span className="bad-text">{alertTexts.notSent(name, notice.error)}</span>
  }
  return (
    <>
      {alertTexts.sent(name)} <Moment at={notice.delivered_at ?? notice.created_at} />
    </>
  )
}

export function NoticesLine({ id }: { id: string }): ReactElement {
  const { data } = useQuery(alertQuery(id))
  const notices = lastNotices(data?.notices ?? [])
  return (
    <p className="small notices">
      {/* The line keeps its height while loading. */}
      {data ? notices.length === 0 && 'No notification was sent.' : '\u00a0'}
      {notices.map((notice, i) => (
        <Fragment key={notice.channel.id}>
          {i > 0 && ' · '}
          <NoticeState notice={notice} />
        </Fragment>
      ))}
    </p>
  )
}
