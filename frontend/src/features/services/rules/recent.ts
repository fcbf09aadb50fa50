/** Operations as short past-tense labels: "Scaled", "Install failed". */
import type { Operation } from '../../../api/types'
import type { IconName } from '../../../components/icon'
import { isFinal, type NamedOperation, operationLabel } from '../../../lib/operations'
import { summaryDetail } from '../../../lib/summary'
import { pastTexts, serviceTexts } from './texts'

const icons: Record<string, IconName> = {
  install: 'plus',
  change: 'edit',
  rollback: 'restart',
  scale: 'scale',
  uninstall: 'x',
}

/** The text and icon for one row of "Recent operations". */
export function recentLine(operation: NamedOperation & Pick<Operation, 'state' | 'error'>): {
  text: string
  detail: string
  icon: IconName
} {
  const icon = icons[operation.kind] ?? 'clock'
  const noun = operationLabel(operation)
  if (operation.state === 'succeeded')
    return {
      text: pastTexts[operation.kind] ?? `${noun} done`,
      detail: operation.kind in pastTexts ? summaryDetail(operation.summary ?? '') : '',
      icon,
    }
  if (operation.state === 'failed')
    return { text: serviceTexts.failed(noun), detail: operation.error?.title ?? '', icon }
  if (!isFinal(operation.state)) return { text: serviceTexts.inProgress(noun), detail: '', icon }
  return { text: operation.state === 'cancelled' ? `${noun} cancelled` : `${noun} superseded`, detail: '', icon }
}

/** The operation in progress, if any: the second summary fact of a service. */
export function currentActivity(operation: Operation | null): { big: string; small: string } {
  if (operation && !isFinal(operation.state))
    return { big: serviceTexts.inProgress(operationLabel(operation)), small: '' }
  if (!operation) return { big: serviceTexts.idle, small: '' }
  const line = recentLine(operation)
  return {
    big: serviceTexts.idle,
    small: serviceTexts.last(line.text, line.detail),
  }
}
