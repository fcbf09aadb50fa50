/** An open alert: cause, remedy, who was notified, and actions. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { errorMessage } from '../../../api/client'
import type { Alert } from '../../../api/types'
import { Button } from '../../../components/button'
import { Icon, VerdictIcon } from '../../../components/icon'
import { Since, TextWithTimes, Until } from '../../../components/time'
import { toast } from '../../../components/toasts'
import { useAlertActions } from '../../../lib/alerts'
import { severityLabels, severityVerdict } from '../../../lib/severities'
import { muteSubjectOf } from '../rules/alert'
import { alertTexts } from '../rules/texts'
import { MuteMenu } from './mute-menu'
import { NoticesLine } from './notices-line'
import { Subject } from './subject'

/** The services affected by a cluster-wide alert. */
function Affected({ alert, org }: { alert: Alert; org: string }): ReactElement | null {
  if (alert.affected_count === 0 || alert.service) return null
  const more = alert.affected_count - alert.affected.length
  return (
    <p className="small break">
      Affects{' '}
      {alert.affected.map(({ id, name }, i) => (
        <span key={id}>
          {i > 0 && ', '}
          <Link to="/o/$org/services/$id" params={{ org, id }}>
            {name}
          </Link>
        </span>
      ))}
      {more > 0 && ` and ${more} more`}
    </p>
  )
}

function Actions({ alert, org }: { alert: Alert; org: string }): ReactElement {
  const { acknowledge } = useAlertActions(org)
  const about = muteSubjectOf(alert)
  const set = (acknowledged: boolean) =>
    acknowledge.mutate(
      { id: alert.id, acknowledged },
      { onError: (error) => toast(`Not changed: ${errorMessage(error)}`) },
    )
  return (
    <div className="fix">
      {alert.acknowledged_at ? (
        <Button
          small
          busy={acknowledge.isPending}
          aria-label={`Unacknowledge: ${alert.title}`}
          onClick={() => set(false)}
        >
          Unacknowledge
        </Button>
      ) : (
        <Button
          small
          busy={acknowledge.isPending}
          aria-label={`Acknowledge ${alert.title}`}
          title="Others see that you have acknowledged it, and reminders stop."
          onClick={() => set(true)}
        >
          Acknowledge
        </Button>
      )}
      {about && !alert.muted_until && <MuteMenu org={org} about={about} />}
    </div>
  )
}

export function AlertRow({ alert, org, mayAct }: { alert: Alert; org: string; mayAct: boolean }): ReactElement {
  const verdict = severityVerdict[alert.severity]
  return (
    <li className="act">
      {verdict ? (
        <VerdictIcon verdict={verdict} label={severityLabels[alert.severity]} />
      ) : (
        <Icon name="bell" label={severityLabels[alert.severity]} />
      )}
      <div className="break">
        <b>{alert.title}</b>{' '}
        <span className="faint small">
          · <Since at={alert.started_at} />
          <Subject alert={alert} org={org} />
        </span>
        {alert.detail && alert.detail !== alert.title && (
          <p>
            <TextWithTimes text={alert.detail} />
          </p>
        )}
        {alert.next && <p className="next">{alert.next}</p>}
        <Affected alert={alert} org={org} />
        <NoticesLine id={alert.id} />
        {(alert.acknowledged_at || alert.muted_until || alert.unsteady) && (
          <p className="row small">
            {alert.acknowledged_at && (
              <span className="tag">
                <Icon name="check" />
                {alertTexts.acknowledged(alert.acknowledged_by)}
              </span>
            )}
            {alert.muted_until && (
              <span className="tag">
                <Icon name="pause" />
                <span>
                  Muted until <Until at={alert.muted_until} />
                </span>
              </span>
            )}
            {alert.unsteady && <span className="tag warn">Flapping</span>}
          </p>
        )}
      </div>
      {mayAct && <Actions alert={alert} org={org} />}
    </li>
  )
}
