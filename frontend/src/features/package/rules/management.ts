/** What a package manages, one line for each concern. */
import type { Package } from '../../../api/types'
import { formatList } from '../../../lib/format'
import { managementTexts as texts } from './texts'

export interface Concern {
  name: string
  text: string
  isManaged: boolean
}

export function concernsOf({
  management,
  capabilities,
  plans,
  scaling,
}: Pick<Package, 'management' | 'capabilities' | 'plans' | 'scaling'>): Concern[] {
  const { backups, failover, failover_plans, has_alert_rules } = management
  const withFailover = plans.filter((plan) => failover_plans.includes(plan.name)).map((plan) => plan.title)
  const scalable = [...new Set(scaling.map((part) => part.title))]
  const onlyGrowing = scalable.filter((title) => scaling.every((part) => part.title !== title || part.in === 'refused'))
  const growth = onlyGrowing.length > 0 ? texts.onlyGrows(formatList(onlyGrowing)) : ''
  const ofEngine = capabilities.map(({ title, detail, state }) => ({
    name: state === 'partly' ? title + texts.partly : title,
    text: detail,
    isManaged: state !== 'no',
  }))
  const ofOthers = [
    { name: 'Backups', text: texts.backups[backups], isManaged: backups !== 'none' },
    { name: 'Failover', text: texts.failover[failover](formatList(withFailover)), isManaged: failover === 'automatic' },
    { name: 'Alerts', text: has_alert_rules ? texts.ownAlerts : texts.healthAlerts, isManaged: true },
  ]
  return [
    ...(ofEngine.length > 0 ? ofEngine : ofOthers),
    {
      name: 'Scaling',
      text: scalable.length > 0 ? texts.scaling(formatList(scalable)) + growth : texts.noScaling,
      isManaged: scalable.length > 0,
    },
    { name: 'Updates', text: texts.updates, isManaged: true },
  ]
}
