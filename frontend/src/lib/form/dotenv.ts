/** Reads variables from the text of a .env file as python-dotenv does, which the command line uses. */

const space = /[^\S\n]/.source
const name = /([A-Za-z_]\w*)|'([A-Za-z_]\w*)'/.source
const quoted = /"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'/.source
// After the equals sign, # begins a comment only if a space stands before it.
const value = `${space}+(?=#)|${space}*(?:${quoted}|([^"'\\s][^\\n]*)|(?=\\n|$))`
const start = `(?:export${space}+|(?!export${space}))`
const entry = new RegExp(`^${start}(?:${name})(?:${space}*(=)(?:${value}))?${space}*(?:#[^\\n]*)?(?:\\n|$)`, 's')
const ignored = /^(?:\s|(?:export[^\S\n]+)?#[^\n]*)*/
const controls: Record<string, string> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' }

/**
 * The variables, each with its last value; or the number of the first line that is not NAME=value.
 * With `allowsBareNames`, a name alone is an empty variable.
 */
export function parseDotenv(text: string, { allowsBareNames = false } = {}): [string, string][] | number {
  const whole = text.replace(/\r\n?/g, '\n')
  const variables = new Map<string, string>()
  for (let rest = whole.replace(ignored, ''); rest !== '';) {
    const [line, plainName, quotedName = '', equals, double, single, bare = ''] = entry.exec(rest) ?? []
    if (!line || !(equals || allowsBareNames)) return whole.slice(0, -rest.length).split('\n').length
    const unquoted =
      double?.replace(/\\([\\'"abfnrtv])/g, (_, letter: string) => controls[letter] ?? letter) ??
      single?.replace(/\\([\\'])/g, '$1')
    variables.set(plainName ?? quotedName, unquoted ?? bare.replace(/\s#.*/s, '').trim())
    rest = rest.slice(line.length).replace(ignored, '')
  }
  return [...variables]
}
