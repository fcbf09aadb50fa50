/** Installs of a package by version and health, as bars and shares. */

import type { Adoption, ProviderPackage, VerdictName } from '../../../api/types'
import { providerTexts } from './texts'

export interface VersionBar {
  version: string
  installs: number
  percent: number
  healthy: number
}

/** Bars relative to the most used version, in the order received (newest first). */
export function versionBars(entry: Pick<ProviderPackage, 'versions'>): VersionBar[] {
  const most = Math.max(1, ...entry.versions.map((version) => version.installs))
  return entry.versions.map((version) => ({
    version: version.version,
    installs: version.installs,
    percent: Math.round((version.installs / most) * 100),
    healthy: version.health.healthy ?? 0,
  }))
}

/** The part of a bar's `percent` that its healthy installs fill. */
export const healthyPercent = ({ percent, healthy, installs }: VersionBar): number =>
  installs ? (percent * healthy) / installs : 0

/** The installs of all versions by verdict. */
export function healthCounts(entry: Pick<ProviderPackage, 'versions'>): Partial<Record<VerdictName, number>> {
  const counts: Partial<Record<VerdictName, number>> = {}
  for (const [verdict, number] of entry.versions.flatMap(({ health }) => Object.entries(health)))
    if (number) counts[verdict as VerdictName] = (counts[verdict as VerdictName] ?? 0) + number
  return counts
}

/** The installs of all packages, week by week. */
export function installsByWeek(packages: Adoption[]): { at: string; value: number }[] {
  return (packages[0]?.weeks ?? []).map(({ at }, place) => ({
    at,
    value: packages.flatMap(({ weeks }) => Object.values(weeks[place]?.versions ?? {})).reduce((a, b) => a + b, 0),
  }))
}

/** "93 %, 198 of 212"; null without installs. Never 100 % unless all installs are healthy. */
export function healthyShare(entry: ProviderPackage): { percent: number; text: string } | null {
  if (entry.installs === 0) return null
  const healthy = entry.versions.reduce((sum, version) => sum + (version.health.healthy ?? 0), 0)
  const percent = healthy === entry.installs ? 100 : Math.floor((healthy / entry.installs) * 100)
  return { percent, text: `${healthy} of ${entry.installs}` }
}

const weeksBack = 4

/** "2.0.0, the newest, runs in 3 of 10; 4 weeks ago in 1 of 9". */
export function adoptionText({ newest, on_newest: now, installs, weeks }: Adoption): string {
  const before = weeks.at(-1 - weeksBack)?.versions ?? {}
  const all = Object.values(before).reduce((sum, each) => sum + each, 0)
  const then = all > 0 ? `; ${providerTexts.earlierAdoption(weeksBack, before[newest] ?? 0, all)}` : ''
  return providerTexts.adoption(newest, now, installs) + then
}

/** The number of versions with their own colour; the rest are grouped. */
const drawn = 3

export interface WeekColumn {
  at: string
  installs: number
  /** Relative to the week with the most installs. */
  percent: number
  /** Newest version first; versions without installs are omitted. */
  parts: { version: string; installs: number; shade: number }[]
}

/** The installs of each week by version, `versions` newest first; the weeks before the first install are left out. */
export function weekColumns({ weeks }: Adoption, versions: string[]): WeekColumn[] {
  const sums = weeks.map((week) => Object.values(week.versions).reduce((sum, each) => sum + each, 0))
  const most = Math.max(1, ...sums)
  const used = versions.filter((version) => weeks.some((week) => week.versions[version]))
  const named = used.slice(0, drawn)
  const columns = weeks.map(({ at, versions: counts }, place) => {
    const installs = sums[place] ?? 0
    const parts = named.map((version, shade) => ({ version, installs: counts[version] ?? 0, shade }))
    const rest = installs - parts.reduce((sum, part) => sum + part.installs, 0)
    const all = [...parts, { version: providerTexts.olderVersions, installs: rest, shade: drawn }]
    return {
      at,
      installs,
      percent: Math.round((installs / most) * 100),
      parts: all.filter((part) => part.installs > 0),
    }
  })
  const first = columns.findIndex((column) => column.installs > 0)
  return first < 0 ? [] : columns.slice(first)
}
