/** The result of the conformance suite that the provider has published with this version. */
import type { ReactElement } from 'react'
import type { Package } from '../../../api/types'
import { Promises } from '../../../components/promises'
import { Moment } from '../../../components/time'
import { conformanceTexts as texts } from '../rules/texts'

export function ConformanceCard({ result }: { result: NonNullable<Package['conformance']> }): ReactElement {
  return (
    <section className="card" aria-labelledby="tested-head">
      <header>
        <h2 id="tested-head">{texts.title}</h2>
        <span className="faint small">
          <Moment at={result.tested_at} />, Kubernetes {result.kubernetes}
        </span>
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-2)' }}>
        <Promises of={result} />
        <p className="small dim">{texts.how}</p>
      </div>
      <table className="flat">
        <thead>
          <tr>
            <th>Check</th>
            <th>Outcome</th>
            <th className="right">Acknowledged</th>
            <th className="right">Lost</th>
            <th className="right">Longest pause</th>
          </tr>
        </thead>
        <tbody className="num">
          {result.checks.map((check) => (
            <tr key={check.name}>
              <td>
                <b>{check.title}</b>
                {check.detail && <div className="small dim">{check.detail}</div>}
              </td>
              <td data-l="Outcome" colSpan={check.lost === null ? 4 : undefined}>
                <span className={check.outcome === 'failed' ? 'tag warn' : undefined}>
                  {texts.outcomes[check.outcome]}
                </span>
              </td>
              {check.lost !== null && (
                <>
                  <td data-l="Acknowledged" className="right">
                    {check.acknowledged}
                  </td>
                  <td data-l="Lost" className="right">
                    {check.lost}
                  </td>
                  <td data-l="Longest pause" className="right">
                    {check.pause_seconds} s
                  </td>
                </>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}
