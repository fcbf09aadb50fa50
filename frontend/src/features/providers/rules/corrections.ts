/** Changes of what a form asks for, as corrections of the chart: pure, on the list that is sent. */
import type { Corrections, FieldCorrection } from '../../../api/types'
import { type FormField, fieldsOf, groupsOf, type Schema } from '../../../lib/form/fields'
import type { FieldErrors } from '../../../lib/form/validate'

/** The fields in the order in which people see them. */
export const shownFields = (schema: Schema, secrets: string[]): FormField[] =>
  groupsOf(fieldsOf(schema, secrets)).flatMap((group) => group.fields)

/** All fields that are shown and those that were taken off, each with what was said of it: their order is said, too. */
function whole(corrections: Corrections, shown: FormField[]): FieldCorrection[] {
  const known = corrections.fields ?? []
  const here = shown.map(({ path }) => known.find((each) => each.path === path) ?? { path })
  return [...here, ...known.filter((each) => !shown.some(({ path }) => path === each.path))]
}

/** With another label or help for a field; an empty text gives back the chart's. */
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

/** With a field that the form asks for, last of the basic ones, or no longer asks for. */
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

/** With a field one place up (-1) or down (1); at the end of its group it goes into the next one. */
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

/** What is wrong, by the path of the value, for the form to show at its field. */
export function fieldErrors(unfit: { place: string; detail: string }[]): FieldErrors {
  const found: FieldErrors = {}
  for (const { place, detail } of unfit) {
    const path = /^(?:defaults|fields)\.(.+)$/.exec(place)?.[1]
    if (path) found[path] = [...(found[path] ?? []), detail]
  }
  return found
}

/** Without the parts that say nothing, so that what was undone by hand is no change. */
export function withoutEmptyParts(corrections: Corrections): Corrections {
  const isEmpty = (value: unknown) =>
    value === undefined ||
    value === '' ||
    (typeof value === 'object' && value !== null && Object.keys(value).length === 0)
  return Object.fromEntries(Object.entries(corrections).filter(([key, value]) => key === 'login' || !isEmpty(value)))
}
