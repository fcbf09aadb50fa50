/** A provider's actions on a managed service: their labels, their effects, and why one is unavailable. */
import type { ManagedServiceDetail, ProviderAction } from '../../../api/types'
import { supportTexts } from './texts'

export type ActionName = ProviderAction['action']

interface ActionKind {
  label: string
  effect: string
  /** An operator may not request it. */
  needsMember?: boolean
  refusal?: (service: ManagedServiceDetail) => string | false
}

export const actionKinds: Record<ActionName, ActionKind> = {
  restart: { label: 'Restart', effect: 'Its pods are replaced. A single replica is down meanwhile.' },
  retry: { label: 'Retry', effect: 'The version and values that were last requested are applied again.' },
  rollback: {
    label: 'Roll back',
    effect: 'The failed change, or else the last update, is rolled back.',
    needsMember: true,
    refusal: ({ choices }) => choices.rollback_version === null && 'There is nothing to roll back.',
  },
  update: {
    label: 'Update',
    effect: 'It gets a newer version of the package, and keeps its values.',
    needsMember: true,
    refusal: ({ choices }) => choices.versions.length === 0 && 'There is no newer version for it.',
  },
  back_up: {
    label: 'Back up',
    effect: 'A backup goes to the customer’s storage. You cannot download it.',
    refusal: ({ backups }) => backups.state !== 'on' && backups.last_at === null && 'Backups are off.',
  },
  test_restore: {
    label: 'Test restore',
    effect: 'The last backup is restored into a temporary service and checked.',
    refusal: ({ backups }) => backups.last_at === null && 'It has no backup.',
  },
  rebuild: { label: 'Rebuild a member', effect: 'A member that has lost its disk is rebuilt from the other members.' },
  procedure: {
    label: 'Run a procedure',
    effect: 'You can run the procedures that the package declares as safe.',
    refusal: ({ choices }) => choices.procedures.length === 0 && 'The package has no safe procedure.',
  },
  scale: {
    label: 'Scale',
    effect: 'The number of replicas changes, within the customer’s limits.',
    refusal: ({ choices, limits }) =>
      choices.components.length === 0
        ? 'It cannot be scaled.'
        : limits.min_replicas === null && limits.max_replicas === null && supportTexts.notAllowed,
  },
  expand_volume: {
    label: 'Expand a volume',
    effect: 'A volume cannot shrink again.',
    needsMember: true,
    refusal: ({ choices, limits }) =>
      choices.volumes.length === 0
        ? 'It has no volume to expand.'
        : limits.max_volume_gib === null && supportTexts.notAllowed,
  },
  change_plan: {
    label: 'Change plan',
    effect: 'It gets the sizes and the price of the other plan.',
    needsMember: true,
    refusal: ({ limits, plan }) => limits.plans.every((allowed) => allowed === plan) && supportTexts.notAllowed,
  },
}

/** Why the action cannot be requested now; undefined if it can. */
export function actionRefusal(
  action: ActionName,
  service: ManagedServiceDetail,
  mayChange: boolean,
): string | undefined {
  const { needsMember, refusal } = actionKinds[action]
  return needsMember && !mayChange ? supportTexts.needsMember : refusal?.(service) || undefined
}
