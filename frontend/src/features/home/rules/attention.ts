/** The icons of items that need attention. */
import type { VerdictName } from '../../../api/types'

const verdicts: [RegExp, VerdictName][] = [
  [/approval/, 'progressing'],
  [/backups/, 'degraded'],
  [/fail/, 'failed'],
  [/unreach|unknown|silent|stale/, 'unknown'],
  [/degrad|expir|credential|warn/, 'degraded'],
]

/** The icon of an item; the API's kind identifies the problem. */
export function attentionVerdict(kind: string): VerdictName {
  return verdicts.find(([pattern]) => pattern.test(kind))?.[1] ?? 'degraded'
}
