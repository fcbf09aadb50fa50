/** Reads variables from the text of a .env file. */

const value = /"((?:[^"\\]|\\.)*)"|'([^']*)'|([^"'\s].*)/.source
const entry = new RegExp(`^(?:export +)?([A-Za-z_]\\w*)[ \t]*(?:=[ \t]*(?:${value})?)?(?:[ \t]+#.*)?[ \t]*(?:\n|$)`)
const ignored = /^(?:\s|#.*)*/

/** The variables, of which a bare name is empty; or the number of the first line that is not NAME=value. */
export function parseDotenv(text: string): [string, string][] | number {
  const whole = text.replace(/\r\n?/g, '\n')
  const variables: [string, string][] = []
  for (let rest = whole.replace(ignored, ''); rest !== ''; ) {
    const match = entry.exec(rest)
    if (!match) return whole.slice(0, -rest.length).split('\n').length
    const [line, name = '', double, single, bare = ''] = match
    const unescaped = double?.replace(/\\([n"\\])/g, (_, letter: string) => (letter === 'n' ? '\n' : letter))
    variables.push([name, unescaped ?? single ?? bare.replace(/\s#.*/, '').trim()])
    rest = rest.slice(line.length).replace(ignored, '')
  }
  return variables
}
