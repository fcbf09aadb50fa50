/** The protection gaps that a person can close. */
import type { Protection } from '../../../api/types'

type Named = { id: string; name: string }

export interface Gaps {
  /** Services whose package can take backups, but which have none; `isOn`: only the first one is missing. */
  backups: (Named & { isOn: boolean })[]
  /** Services whose alerts no channel gets. */
  alerts: Named[]
}

function lacksBackups({ backups, volume_backups: { state, last_at, is_continuous } }: Protection): boolean {
  if (state === 'on') return last_at === null
  if (state === 'unsupported' && is_continuous) return false
  if (state !== 'unsupported' && !backups?.paths) return true
  return backups?.state === 'off' || (backups?.state === 'on_demand' && !backups.last_at)
}

/** `protections` are in the order of `services`; undefined where one is not known. */
export function gapsOf(services: Named[], protections: (Protection | undefined)[]): Gaps {
  const lacking = (lacks: (protection: Protection) => boolean) =>
    services.filter((_, i) => protections[i] && lacks(protections[i]))
  const on = lacking(({ volume_backups }) => volume_backups.state === 'on')
  const backups = lacking(lacksBackups).map((service) => ({ ...service, isOn: on.includes(service) }))
  return { backups, alerts: lacking((protection) => protection.alert_channels === 0) }
}
