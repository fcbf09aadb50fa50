/** How a failure is presented: its cause once, and its remedies in order. */
import type { OperationProblem, Remedy } from '../../../api/types'

/** What the detail adds to the title, with which it may begin. */
export function addedDetail({ title, detail }: Pick<OperationProblem, 'title' | 'detail'>): string {
  if (detail === title) return ''
  return detail.startsWith(`${title}.`) ? detail.slice(title.length + 1).trim() : detail
}

const removeTheCause = ['grant', 'ask', 'adopt', 'recreate_jobs', 'hook_timeout']
const giveSomethingUp = ['skip_hooks', 'skip_backup', 'uninstall', 'uninstall_without_hooks']

function rank({ action }: Pick<Remedy, 'action'>): number {
  if (removeTheCause.includes(action)) return 0
  if (action === 'retry' || action === 'rollback') return 1
  return giveSomethingUp.includes(action) ? 3 : 2
}

/** After a change that can be rolled back, only what removes the cause precedes Retry and Roll back. */
export function orderedRemedies<R extends Pick<Remedy, 'action'>>(remedies: R[]): R[] {
  return remedies.some(({ action }) => action === 'rollback')
    ? [...remedies].sort((a, b) => rank(a) - rank(b))
    : remedies
}
