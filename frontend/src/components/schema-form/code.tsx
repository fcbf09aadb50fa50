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

/** Key-value pairs as YAML. A syntax error is shown with its line and blocks submission. */
export function SettingsControl(props: ControlProps): ReactElement {
  const { onChange, baseOf, report } = useSchemaForm()
  const { path, title } = props.field
  const [draft, setDraft] = useState<string | null>(null)
  const parsed = draft === null ? null : parseYaml(draft)
  const error = parsed && !parsed.ok ? parsed.errors[0] : undefined
  const message = error ? `Line ${error.line}: ${error.message}` : null
  useReportParseError(report, path, message && `${title}, ${message.charAt(0).toLowerCase()}${message.slice(1)}`)
  const set = (text: string) => {
    setDraft(text)
    const next = parseYaml(text)
    if (next.ok)
      onChange(path, Object.keys(next.values).length === 0 && baseOf(path) === undefined ? undefined : next.values)
  }
  return (
    <>
      <Editor
        id={props.id}
        text={draft ?? (isTree(props.value) ? toYaml(props.value) : '')}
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
