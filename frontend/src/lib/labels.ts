/** Labels of services, such as team=payments. */

/** A label as it is typed; one without a value is its name alone. */
export const labelText = (name: string, value: string): string => (value ? `${name}=${value}` : name)

/** A label with its value, in filter syntax. */
export const labelFilter = (name: string, value: string): string => `${name}=${value}`

/** Parses a typed label; null if there is none. */
export function readLabel(text: string): [name: string, value: string] | null {
  const [name = '', ...value] = text.trim().split('=')
  return name.trim() ? [name.trim(), value.join('=').trim()] : null
}

/** Typed or selected labels; for duplicate names the last one wins. */
export const labelsOf = (texts: string[]): Record<string, string> =>
  Object.fromEntries(texts.map(readLabel).filter((label) => label !== null))
