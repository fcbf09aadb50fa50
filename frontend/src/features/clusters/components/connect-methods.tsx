/** The choice of connection method. */
import type { ReactElement, ReactNode } from 'react'

export type ConnectMethod = 'command' | 'kubeconfig' | 'practice'

const descriptions: Record<ConnectMethod, { title: string; what: ReactNode }> = {
  command: {
    title: 'Run one command where kubectl works',
    what: 'For every cluster that your kubectl signs in to: EKS, GKE, AKS, OKE and others.',
  },
  kubeconfig: { title: 'Upload a kubeconfig', what: 'With a token or a certificate. It is used once and not stored.' },
  practice: {
    title: 'A practice cluster',
    what: 'Simulated inside Anywhere: no real workloads run, and you can try everything, including failures.',
  },
}

export function ConnectMethods({
  ways,
  chosen,
  onChoose,
}: {
  ways: ConnectMethod[]
  chosen: ConnectMethod
  onChoose: (way: ConnectMethod) => void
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
