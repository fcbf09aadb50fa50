/** Pure functions that apply form field edits to the list of corrections sent to the API. */
import type { Corrections, FieldCorrection } from '../../../api/types'
import { type FormField, fieldsOf, groupsOf, type Schema } from '../../../lib/form/fields'
import type { FieldErrors } from '../../../lib/form/validate'

/** The fields in display order. */
export const shownFields = (schema: Schema, secrets: string[]): FormField[] =>
  groupsOf(fieldsOf(schema, secrets)).flatMap((group) => group.fields)

/** All visible and removed fields, each with its correction; the list also defines their order. */
function whole(corrections: Corrections, shown: FormField[]): FieldCorrection[] {
  const known = corrections.fields ?? []
  const here = shown.map(({ path }) => known.find((each) => each.path === path) ?? { path })
  return [...here, ...known.filter((each) => !shown.some(({ path }) => path === each.path))]
}

/** Sets a field's label or help; an empty string restores the chart's. */
export function withTexts(
  corrections: Corrections,
  shown: FormField[],
  path: string,
  texts: Pick<FieldCorrection, 'label' | 'help'>,
): Corrections {
  const fields = whole(corrections, shown).map((each) => {
    if (each.path !== path) return each
    const { label, help, ...others } = { ...each, ...texts }
    return { ...others, ...(label ? { label } : {}), ...(help ? { help } : {}) }
  })
  return { ...corrections, fields }
}

/** Adds a field to the form, as the last basic one, or removes it. */
export function withFieldShown(
  corrections: Corrections,
  shown: FormField[],
  path: string,
  isAsked: boolean,
): Corrections {
  const others = whole(corrections, shown).filter((each) => each.path !== path)
  const known = corrections.fields?.find((each) => each.path === path)
  const { ask: _, ...texts } = known ?? { path }
  return { ...corrections, fields: [...others, isAsked ? texts : { ...texts, ask: false }] }
}

/** Moves a field up (-1) or down (1); at the end of its group it moves into the next one. */
export function withFieldMoved(corrections: Corrections, shown: FormField[], path: string, by: -1 | 1): Corrections {
  const at = shown.findIndex((field) => field.path === path)
  const [field, other] = [shown[at], shown[at + by]]
  if (!field || !other) return corrections
  const fields = whole(corrections, shown)
  if (field.form.group !== other.form.group)
    return {
      ...corrections,
      fields: fields.map((each) => (each.path === path ? { ...each, group: other.form.group } : each)),
    }
  const [one, two] = [fields[at], fields[at + by]]
  if (!one || !two) return corrections
  return { ...corrections, fields: fields.with(at, two).with(at + by, one) }
}

/** Errors by value path, for the form to show at each field. */
export function fieldErrors(unfit: { place: string; detail: string }[]): FieldErrors {
  const found: FieldErrors = {}
  for (const { place, detail } of unfit) {
    const path = /^(?:defaults|fields)\.(.+)$/.exec(place)?.[1]
    if (path) found[path] = [...(found[path] ?? []), detail]
  }
  return found
}

/** Drops empty parts, so that a manually reverted edit is not a change. */
export function withoutEmptyParts(corrections: Corrections): Corrections {
  const isEmpty = (value: unknown) =>
    value === undefined ||
    value === '' ||
    (typeof value === 'object' && value !== null && Object.keys(value).length === 0)
  return Object.fromEntries(Object.entries(corrections).filter(([key, value]) => key === 'login' || !isEmpty(value)))
}
