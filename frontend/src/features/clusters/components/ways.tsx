/** The ways to connect a cluster, as a choice. */
import type { ReactElement, ReactNode } from 'react'

export type Way = 'command' | 'kubeconfig' | 'practice'

const descriptions: Record<Way, { title: string; what: ReactNode }> = {
  command: {
    title: 'Run one command where kubectl works',
    what: 'For every cluster that your kubectl signs in to: EKS, GKE, AKS, OKE and others.',
  },
  kubeconfig: { title: 'Upload a kubeconfig', what: 'With a token or a certificate. It is used once and not stored.' },
  practice: {
    title: 'A practice cluster',
    what: 'Simulated inside Anywhere: nothing really runs, everything can be tried, failures too.',
  },
}

export function Ways({
  ways,
  chosen,
  onChoose,
}: {
  ways: Way[]
  chosen: Way
  onChoose: (way: Way) => void
}): ReactElement {
  return (
    <fieldset className="pick" aria-label="How do you want to connect?">
      {ways.map((way) => (
        <label className="opt" key={way}>
          <input type="radio" name="way" checked={way === chosen} onChange={() => onChoose(way)} />
          <span>
            <b>{descriptions[way].title}</b>
            <p>{descriptions[way].what}</p>
          </span>
        </label>
      ))}
    </fieldset>
  )
}
