/** Labels of services, such as team=payments. */

/** A label as it is typed; one without a value is its name alone. */
export const labelText = (name: string, value: string): string => (value ? `${name}=${value}` : name)

/** A label with its value, as a filter names it. */
export const labelFilter = (name: string, value: string): string => `${name}=${value}`

/** The label that was typed; null when there is none. */
export function readLabel(text: string): [name: string, value: string] | null {
  const [name = '', ...value] = text.trim().split('=')
  return name.trim() ? [name.trim(), value.join('=').trim()] : null
}

/** Labels that were typed or chosen; of two with one name the later one counts. */
export const labelsOf = (texts: string[]): Record<string, string> =>
  Object.fromEntries(texts.map(readLabel).filter((label) => label !== null))
