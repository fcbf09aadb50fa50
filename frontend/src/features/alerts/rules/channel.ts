/** A channel's form state, and its description in the list. */

import type { Channel, ChannelKindName, QuietHours, Severity } from '../../../api/types'
import { capitalize, formatList } from '../../../lib/format'
import { labelText } from '../../../lib/labels'
import { severities, severityLabels } from '../../../lib/severities'
import type { ChannelDraft } from '../api/channels'
import { addressesOf, kinds } from './kinds'
import { alertTexts } from './texts'

export interface ChannelForm {
  name: string
  kind: ChannelKindName
  /** Values by field name; secrets are empty until typed. */
  settings: Record<string, string>
  severities: Severity[]
  clusters: string[]
  packages: string[]
  labels: Record<string, string>
  quiet: QuietHours | null
}

const usual: Severity[] = ['critical', 'warning']

/** The initial form values. */
export function formOf(channel: Channel | null, kind: ChannelKindName): ChannelForm {
  if (!channel)
    return { name: '', kind, settings: {}, severities: usual, clusters: [], packages: [], labels: {}, quiet: null }
  const texts = Object.entries(channel.settings).map(([name, value]) => [
    name,
    Array.isArray(value) ? value.join(', ') : value,
  ])
  return {
    name: channel.name,
    kind: channel.kind,
    settings: Object.fromEntries(texts),
    severities: channel.severities.length > 0 ? channel.severities : severities,
    clusters: channel.clusters,
    packages: channel.packages,
    labels: channel.labels,
    quiet: channel.quiet_hours,
  }
}

/** Validation errors by field. */
export function formErrors(form: ChannelForm, secretsSet: string[]): Record<string, string[]> {
  const errors: Record<string, string[]> = {}
  if (!form.name.trim()) errors.name = [alertTexts.noName]
  if (form.severities.length === 0) errors.severities = ['Choose at least one.']
  for (const field of kinds[form.kind].fields) {
    const value = (form.settings[field.name] ?? '').trim()
    if (!value && !field.optional && !secretsSet.includes(field.name)) errors[field.name] = ['This field is required.']
    else if (value && field.type === 'url' && !/^https?:\/\/[^\s/]/.test(value))
      errors[field.name] = ['Enter a URL that starts with https:// or http://.']
    else if (field.type === 'emails' && addressesOf(value).some((each) => !/^[^@]+@[^@]+$/.test(each)))
      errors[field.name] = ['Enter email addresses, such as on-call@example.com.']
  }
  return errors
}

/** The request body: an untouched secret is omitted, so the stored one is kept. */
export function draftOf(form: ChannelForm): ChannelDraft {
  const settings: Channel['settings'] = {}
  for (const { name, type, secret } of kinds[form.kind].fields) {
    const value = (form.settings[name] ?? '').trim()
    if (type === 'emails') settings[name] = addressesOf(value)
    else if (value || !secret) settings[name] = value
  }
  return {
    name: form.name.trim(),
    settings,
    severities: form.severities.length === severities.length ? [] : form.severities,
    clusters: form.clusters,
    packages: form.packages,
    labels: form.labels,
    quiet_hours: form.quiet?.person ? { ...form.quiet, time_zone: undefined } : form.quiet,
  }
}

/** "Critical and warning, 2 clusters, quiet from 22:00 to 07:00": a channel's routing. */
export function routeText(channel: Channel): string {
  const { clusters, packages, labels, quiet_hours: quiet } = channel
  const chosen = channel.severities.map((severity) => severityLabels[severity].toLowerCase())
  const parts = [
    chosen.length > 0 ? capitalize(formatList(chosen)) : alertTexts.allAlerts,
    clusters.length > 0 && alertTexts.clusters(clusters.length),
    packages.length > 0 && alertTexts.packages(packages.length),
    ...Object.entries(labels).map(([name, value]) => labelText(name, value)),
    quiet && alertTexts.quiet(quiet.from, quiet.to, quiet.time_zone, quiet.person),
  ]
  return parts.filter(Boolean).join(', ')
}

/** The non-secret part of a channel's destination. */
export function addressText({ kind, settings }: Channel): string {
  const shown = kinds[kind].fields
    .filter((field) => !field.secret && field.name !== 'user')
    .map(({ name }) => settings[name])
  return shown.flat().filter(Boolean).join(', ')
}
