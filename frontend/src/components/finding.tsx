/** One finding of a check: the problem, its cause and the remedy. */
import type { ReactElement } from 'react'
import type { Finding, VerdictName } from '../api/types'
import { CodeBlock } from './code-block'
import { VerdictIcon } from './icon'

const styles: Record<Finding['level'], { verdict: VerdictName; word: string }> = {
  error: { verdict: 'failed', word: 'Error' },
  warning: { verdict: 'degraded', word: 'Warning' },
  note: { verdict: 'healthy', word: 'Note' },
}

/** A list item; put it in a `<ul className="ticks">`. */
export function FindingItem({ finding }: { finding: Finding }): ReactElement {
  const style = styles[finding.level]
  return (
    <li>
      <VerdictIcon verdict={style.verdict} label={style.word} />
      <div className="grow break">
        {finding.title}
        {finding.detail && finding.detail !== finding.title && (
          <span className="small dim block-line">{finding.detail}</span>
        )}
        {finding.fix && finding.level !== 'note' && <span className="small block-line">{finding.fix}</span>}
        {finding.manifest && <CodeBlock text={finding.manifest} label="manifest" />}
      </div>
    </li>
  )
}
