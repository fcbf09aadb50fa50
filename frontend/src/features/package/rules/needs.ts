/** A package's cluster requirements, as text. */
import type { Values } from '../../../api/types'
import { packageTexts } from './texts'

/** ">=1.29.0-0" → "1.29 or newer"; other ranges are shown as they are. */
export function kubernetesText(range: string): string {
  const match = /^>=\s*v?(\d+)\.(\d+)(?:\.0)?(?:-0)?$/.exec(range.trim())
  return match ? packageTexts.orNewer(`${match[1]}.${match[2]}`) : range.replace(/-0\b/g, '')
}

/** The kinds of cluster, each once. An entry with a condition holds only for some values. */
function unsupportedText(entries: { cluster: string; when?: unknown }[]): string {
  const kinds = [...new Set(entries.map((entry) => entry.cluster))]
  const isAlways = (kind: string) => entries.some((entry) => entry.cluster === kind && !entry.when)
  return kinds.map((kind) => packageTexts.unsupported(kind, isAlways(kind))).join('; ')
}

function textOf(key: string, value: unknown): string {
  if (!Array.isArray(value)) return value === true ? 'needed' : String(value)
  if (key === 'unsupported') return unsupportedText(value)
  return key === 'downloads' ? value.map((each) => each.text).join(' ') : value.join(', ')
}

/** The name and value of each requirement. */
export function needsOf(requires: Values): { name: string; value: string }[] {
  const needs: { name: string; value: string }[] = []
  if (typeof requires.kubernetes === 'string')
    needs.push({ name: 'Kubernetes', value: kubernetesText(requires.kubernetes) })
  if (requires.storage === true) needs.push({ name: packageTexts.storage, value: packageTexts.storageClass })
  for (const [key, value] of Object.entries(requires)) {
    if (key === 'kubernetes' || key === 'storage' || value === false || value === null) continue
    needs.push({ name: key.charAt(0).toUpperCase() + key.slice(1), value: textOf(key, value) })
  }
  needs.push({ name: packageTexts.permissions, value: packageTexts.oneNamespace })
  return needs
}
