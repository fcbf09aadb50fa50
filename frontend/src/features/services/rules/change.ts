/** Builds a change request: only what differs from the baseline; omitted secrets are kept. */
import type { DomainRequest, Json, Values } from '../../../api/types'
import { isMask, withoutMasks } from '../../../lib/form/masks'
import { type SecretValues, withSecrets } from '../../../lib/form/secrets'
import { isTree, sameJson } from '../../../lib/form/values'

export interface ChangeDraft {
  values: Values
  secrets: SecretValues
  plan: string
  version: string
}
export interface RequestedChange {
  values: Values
  plan: string
  version: string
}
export interface ChangeRequest {
  values?: Values
  plan?: string
  version?: string
  /** Shares the service under a domain; null stops sharing. */
  domain?: DomainRequest | null
  use_cluster_settings?: boolean
  /** The values are a merge patch; otherwise they replace all values. */
  merge?: boolean
}

/** The initial draft of a change: the currently requested state, without secret masks. */
export function draftOf(now: RequestedChange): ChangeDraft {
  return { values: withoutMasks(now.values), secrets: {}, plan: now.plan, version: now.version }
}

/** The merge patch (RFC 7396) between two trees; a removed value becomes null, but never its parent. */
export function patchOf(before: Values, after: Values): Values {
  const patch: Values = {}
  for (const key of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const [was, will] = [before[key], after[key]]
    if (sameJson(was, will)) continue
    if (isTree(will) || (isTree(was) && will === undefined))
      patch[key] = patchOf(isTree(was) ? was : {}, isTree(will) ? will : {})
    else patch[key] = will === undefined ? null : will
  }
  return patch
}

/** Whether an edit sets an explicit null: "without the chart's default", which no merge patch can express. */
function setsNull(before: Json | undefined, after: Json | undefined): boolean {
  if (isTree(after))
    return Object.entries(after).some(([key, will]) => setsNull(isTree(before) ? before[key] : undefined, will))
  // Over a secret, null removes it, which only a merge patch does.
  return after === null && before !== null && !isMask(before) && before !== '••••'
}

/** Applies the edit from `before` to `after` to `newer`. */
function repeated(before: Values, after: Values, newer: Values): Values {
  const result = { ...newer }
  for (const key of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const [was, will, now] = [before[key], after[key], newer[key]]
    if (sameJson(was, will)) continue
    if (isTree(will) && (isTree(was) || isTree(now)))
      result[key] = repeated(isTree(was) ? was : {}, will, isTree(now) ? now : {})
    else if (will !== undefined) result[key] = will
    else if (isTree(was) && isTree(now)) {
      const left = repeated(was, {}, now)
      if (Object.keys(left).length > 0) result[key] = left
      else delete result[key]
    } else delete result[key]
  }
  return result
}

/** The request for a draft; null when nothing differs. */
export function changeRequest(seen: RequestedChange, draft: ChangeDraft): ChangeRequest | null {
  const typed = Object.entries(draft.secrets)
    .filter(([, value]) => value !== '')
    .map(([path]) => path)
  const before = withoutMasks(seen.values)
  const request: ChangeRequest = {}
  if (typed.length > 0 || !sameJson(before, draft.values)) {
    const whole = setsNull(seen.values, draft.values) || typed.some((path) => /\.\d+(\.|$)/.test(path))
    request.values = withSecrets(whole ? draft.values : patchOf(before, draft.values), draft.secrets)
    if (!whole) request.merge = true
  } else request.merge = true
  if (draft.plan !== seen.plan) request.plan = draft.plan
  if (draft.version !== seen.version) request.version = draft.version
  return request.values || request.plan || request.version ? request : null
}

/** Rebases an edit onto a service that others have changed in the meantime. */
export function rebaseDraft(seen: RequestedChange, draft: ChangeDraft, newer: RequestedChange): ChangeDraft {
  return {
    values: repeated(withoutMasks(seen.values), draft.values, withoutMasks(newer.values)),
    secrets: draft.secrets,
    plan: draft.plan === seen.plan ? newer.plan : draft.plan,
    version: draft.version === seen.version ? newer.version : draft.version,
  }
}
