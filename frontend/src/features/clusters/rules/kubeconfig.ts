/** What the connect dialog shows for a kubeconfig after the server has inspected it. */

import type { Finding, KubeconfigInspection } from '../../../api/types'
import { clusterTexts } from './texts'

export interface ContextChoice {
  name: string
  detail: string
  chosen: boolean
}
export interface KubeconfigPreview {
  contexts: ContextChoice[]
  /** "Read: server k8s.example, user admin." or null while there is nothing to show. */
  sentence: string | null
  /** The errors, in the order received; any of them disables the button. */
  refused: Finding[]
  remarks: Finding[]
  canConnect: boolean
}

/** The server reads at most 1 MiB; larger input is rejected before sending. */
export const maxKubeconfigBytes = 1024 * 1024

/** The contexts to choose from, the summary below the field, and whether connecting is possible. */
export function previewKubeconfig(answer: KubeconfigInspection, requested: string | null): KubeconfigPreview {
  const selected =
    requested ?? answer.current_context ?? (answer.contexts.length === 1 ? answer.contexts[0]?.name : null) ?? null
  const contexts = choicesOf(answer.contexts, selected)
  const refused = answer.findings.filter((finding) => finding.level === 'error')
  const user = answer.contexts.find((context) => context.name === selected)?.user
  const sentence = answer.chosen
    ? [
        clusterTexts.kubeconfigRead(answer.chosen.host, user, answer.chosen.credential),
        answer.dropped.length > 0 && ` ${clusterTexts.ignored(answer.dropped)}`,
      ]
        .filter(Boolean)
        .join('')
    : null
  return {
    contexts,
    sentence,
    refused,
    remarks: answer.findings.filter((finding) => finding.level !== 'error'),
    canConnect: refused.length === 0 && answer.chosen !== null,
  }
}

/** The contexts in an error response, so that another one can be chosen. */
export function contextsOf(more: Record<string, unknown>): KubeconfigInspection['contexts'] {
  if (!Array.isArray(more.contexts)) return []
  const text = (value: unknown): string => (typeof value === 'string' ? value : '')
  return more.contexts
    .filter((item): item is Record<string, unknown> => typeof item === 'object' && item !== null)
    .map((item) => ({
      name: text(item.name),
      cluster: text(item.cluster),
      user: text(item.user),
      namespace: text(item.namespace),
      server: text(item.server),
    }))
    .filter((item) => item.name !== '')
}

/** Contexts as options, with the selected one. */
export function choicesOf(contexts: KubeconfigInspection['contexts'], selected: string | null): ContextChoice[] {
  return contexts.map((context) => ({
    name: context.name,
    detail: clusterTexts.context(context.cluster, context.user, context.namespace),
    chosen: context.name === selected,
  }))
}

/** Client-side validation: an error if the text is too large; null if it is empty. */
export function kubeconfigError(text: string): string | null {
  if (new Blob([text]).size > maxKubeconfigBytes) return clusterTexts.kubeconfigTooLarge
  return null
}

/** A name for the cluster from its context or host: "admin@prod-eu" → "prod-eu". */
export function suggestName(answer: KubeconfigInspection, requested: string | null): string {
  const selected = requested ?? answer.current_context
  const context = answer.contexts.find((item) => item.name === selected)
  const from = context?.cluster || context?.name || answer.chosen?.host || ''
  return from
    .toLowerCase()
    .replace(/^.*[@/]/, '')
    .replace(/[^a-z0-9-]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 53)
}

/** Permissions grouped by reason, with the number of rules for each. */
export function permissionsByReason(
  rules: { why: string; resources: string[]; verbs: string[] }[],
): { why: string; what: string[] }[] {
  const groups = new Map<string, string[]>()
  for (const rule of rules) {
    const what = `${rule.resources.join(', ')}: ${rule.verbs.join(', ')}`
    groups.set(rule.why, [...(groups.get(rule.why) ?? []), what])
  }
  return [...groups].map(([why, what]) => ({ why, what }))
}
