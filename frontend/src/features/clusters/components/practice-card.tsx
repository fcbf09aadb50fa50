/** Practice cluster settings, for trying out failure states. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { PracticeSettings } from '../../../api/types'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView, Skeleton } from '../../../components/states'
import { useMayChange } from '../../../lib/session'
import { useChangePractice } from '../api/change-practice'
import { practiceQuery } from '../api/get-practice'
import { clusterTexts } from '../rules/texts'

const failures: { value: PracticeSettings['fail']; title: string; detail: string }[] = [
  { value: null, title: 'Normal', detail: 'Everything becomes ready.' },
  {
    value: 'image_pull',
    title: clusterTexts.imagesFail,
    detail: 'New pods wait for an image that does not exist.',
  },
  { value: 'crash_loop', title: 'Containers crash', detail: 'New pods start, then exit with an error.' },
  { value: 'quota', title: 'Quota exceeded', detail: 'New pods are rejected.' },
  { value: 'slow', title: 'Slow', detail: 'Everything takes much longer.' },
  { value: 'command', title: 'Commands fail', detail: 'Procedures, backups and restores fail.' },
  { value: 'lost_disk', title: 'A disk is lost', detail: 'The last pod of each running StatefulSet loses its volume.' },
  { value: 'unreachable', title: 'Unreachable', detail: 'The cluster is unreachable.' },
]

export function PracticeCard({ cluster }: { cluster: string }): ReactElement {
  const query = useQuery(practiceQuery(cluster))
  const change = useChangePractice(cluster)
  const mayChange = useMayChange()
  return (
    <section className="card" aria-labelledby="practice">
      <header>
        <h2 id="practice">Simulate failures</h2>
        <span className="faint small">applies to new workloads</span>
      </header>
      <div className="pad">
        <QueryView query={query} what="the settings" skeleton={<Skeleton height="8rem" />}>
          {(settings) => (
            <fieldset className="pick" disabled={!mayChange || change.isPending} aria-label="How new workloads behave">
              {failures.map((failure) => (
                <label className="opt" key={failure.title}>
                  <input
                    type="radio"
                    name="fail"
                    checked={settings.fail === failure.value}
                    onChange={() => change.mutate({ opened: settings, body: { fail: failure.value } })}
                  />
                  <span>
                    <b>{failure.title}</b>
                    <p>{failure.detail}</p>
                  </span>
                </label>
              ))}
            </fieldset>
          )}
        </QueryView>
        {change.error ? <ProblemPanel problem={change.error} alert /> : null}
      </div>
    </section>
  )
}
