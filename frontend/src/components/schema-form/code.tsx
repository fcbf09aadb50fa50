/** Multi-line controls: source code, or settings as YAML. */
import { type ReactElement, useState } from 'react'
import { useReportParseError } from '../../lib/form/parse-errors'
import { isTree } from '../../lib/form/values'
import { parseYaml, toYaml } from '../../lib/form/yaml'
import { useSchemaForm } from './context'
import { aria, type ControlProps, shownText } from './control-props'
import { Editor } from './editor'

/** Source code or other long text. */
export function ProgramControl(props: ControlProps): ReactElement {
  const { onChange } = useSchemaForm()
  return (
    <Editor
      id={props.id}
      text={shownText(props.value)}
      least={12}
      disabled={props.locked}
      onText={(text) => onChange(props.field.path, text)}
      {...aria(props)}
    />
  )
}

function parseList(text: string, key: string): ReturnType<typeof parseYaml> {
  const parsed = parseYaml(text)
  const isList = ([name, value]: [string, unknown]) => name === key && (value === null || Array.isArray(value))
  if (!parsed.ok || Object.entries(parsed.values).every(isList)) return parsed
  return { ok: false, errors: [{ line: 1, message: `Write a list below "${key}:".` }] }
}

/** Key-value pairs as YAML, or a list below the key `under`. An error is shown with its line and blocks submission. */
export function SettingsControl({ under, ...props }: ControlProps & { under?: string }): ReactElement {
  const { onChange, baseOf, report } = useSchemaForm()
  const { path, title } = props.field
  const [draft, setDraft] = useState<string | null>(null)
  const parse = (text: string) => (under ? parseList(text, under) : parseYaml(text))
  const parsed = draft === null ? null : parse(draft)
  const shown = under && props.value !== undefined ? { [under]: props.value } : props.value
  const error = parsed && !parsed.ok ? parsed.errors[0] : undefined
  const message = error ? `Line ${error.line}: ${error.message}` : null
  useReportParseError(report, path, message && `${title}, ${message.charAt(0).toLowerCase()}${message.slice(1)}`)
  const set = (text: string) => {
    setDraft(text)
    const next = parse(text)
    if (!next.ok) return
    if (under) onChange(path, next.values[under] ?? [])
    else onChange(path, Object.keys(next.values).length === 0 && baseOf(path) === undefined ? undefined : next.values)
  }
  return (
    <>
      <Editor
        id={props.id}
        text={draft ?? (isTree(shown) ? toYaml(shown) : '')}
        least={4}
        bad={error && [error.line]}
        disabled={props.locked}
        onText={set}
        onBlur={() => {
          if (!error) setDraft(null)
        }}
        {...aria({ ...props, invalid: props.invalid || Boolean(error) })}
      />
      {message && (
        <span className="help danger-text" role="status">
          {message}
        </span>
      )}
    </>
  )
}
