/** The result of the conformance suite that the provider has published with this version. */
import type { ReactElement } from 'react'
import type { Package } from '../../../api/types'
import { Icon } from '../../../components/icon'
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
        <div className="badges">
          {result.promises.map((promise) => (
            <span key={promise} className="tag">
              <Icon name="check" />
              {promise}
            </span>
          ))}
        </div>
        <p className="small dim">{texts.how(result.plan_title)}</p>
        {result.caveats.length > 0 && (
          <div className="prose">
            <b>Caveats</b>
            <ul>
              {result.caveats.map((caveat) => (
                <li key={caveat}>{caveat}</li>
              ))}
            </ul>
          </div>
        )}
      </div>
      <table className="flat">
        <thead>
          <tr>
            <th>Test</th>
            <th>Result</th>
            <th className="right">Writes</th>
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
              <td data-l="Result" colSpan={check.lost === null ? 4 : undefined}>
                <span className={check.outcome === 'failed' ? 'tag warn' : undefined}>
                  {texts.outcomes[check.outcome]}
                </span>
              </td>
              {check.lost !== null && (
                <>
                  <td data-l="Writes" className="right">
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
