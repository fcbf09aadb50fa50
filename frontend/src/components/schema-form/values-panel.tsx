/** The user's values as YAML beside the form: diff, all values, or editor. Form and text share one state. */
import { type ReactElement, useEffect, useEffectEvent, useMemo, useState } from 'react'
import type { Json, Values } from '../../api/types'
import { diffLines } from '../../lib/form/diff-lines'
import { hideSecrets, redactPaths, showSecrets } from '../../lib/form/masks'
import { type ReportParseError, useReportParseError } from '../../lib/form/parse-errors'
import { extractSecrets, replaceSecrets, type SecretValues, withSecrets } from '../../lib/form/secrets'
import { formTexts } from '../../lib/form/texts'
import type { FieldErrors } from '../../lib/form/validate'
import { leafPaths, mergeValues, prune, sameJson } from '../../lib/form/values'
import { parseYaml, toYaml } from '../../lib/form/yaml'
import { CopyButton } from '../copy-button'
import { Diff } from '../diff'
import { VerdictIcon } from '../icon'
import { Editor } from './editor'

type View = 'difference' | 'all' | 'edit'

export interface ValuesPanelProps {
  /** A heading above the text: package and version. */
  heading: string
  base: Values
  values: Values
  secrets: SecretValues
  secretPaths: string[]
  errors: FieldErrors
  /** The names of the services that the values belong to, when there is no form beside the text. */
  parts?: string[]
  onChange: (values: Values, secrets: SecretValues) => void
  /** Reports parse errors in the text, which block submission. */
  onUnreadable: ReportParseError
}

/** The merged values, with secrets masked. */
export function maskedYaml(merged: Values, secretPaths: string[]): string {
  return toYaml(redactPaths(merged, secretPaths))
}

export function ValuesPanel({
  heading,
  base,
  values,
  secrets,
  secretPaths,
  errors,
  parts,
  onChange,
  onUnreadable,
}: ValuesPanelProps): ReactElement {
  const [view, setView] = useState<View>('difference')
  const [draft, setDraft] = useState<string | null>(null)
  // Secrets in list entries appear as placeholders in the text; these are their real values.
  const [hidden, setHidden] = useState<Json[]>([])
  const entrySecrets = useMemo(() => secretPaths.filter((path) => path.includes('*')), [secretPaths])
  const parsed = useMemo(() => (draft === null ? null : parseYaml(draft, secretPaths)), [draft, secretPaths])
  const lines = useMemo(
    () => diffLines(base, redactPaths(withSecrets(values, secrets), entrySecrets), secretPaths),
    [base, values, secrets, secretPaths, entrySecrets],
  )
  const changed = leafPaths(withSecrets(values, secrets)).length
  const all = useMemo(
    () => maskedYaml(mergeValues(base, withSecrets(values, secrets)), secretPaths),
    [base, values, secrets, secretPaths],
  )
  const problems = parsed && !parsed.ok ? parsed.errors : []
  const [first] = problems
  useReportParseError(
    onUnreadable,
    'text',
    first ? `The values are not valid YAML. Line ${first.line}: ${first.message}` : null,
  )

  const write = (latest: Values) => {
    const masked = hideSecrets(latest, entrySecrets)
    setHidden(masked.hidden)
    setDraft(toYaml(masked.values))
  }
  const read = (written: Values) => {
    const taken = extractSecrets(showSecrets(written, entrySecrets, hidden), secretPaths)
    return { values: prune(base, taken.values), secrets: taken.secrets }
  }

  // A change made in the form is shown in the text, unless the text already contains it.
  const showInText = useEffectEvent((latest: Values) => {
    if (draft === null || !parsed?.ok) return
    if (!sameJson(read(parsed.values).values, latest)) write(latest)
  })
  useEffect(() => showInText(values), [values])

  const open = (next: View) => {
    setView(next)
    if (problems.length > 0) return // keep the text so that it can be fixed
    if (next === 'edit') write(values)
    else setDraft(null)
  }
  const edit = (text: string) => {
    setDraft(text)
    const next = parseYaml(text, secretPaths)
    if (!next.ok) return
    const taken = read(next.values)
    onChange(taken.values, replaceSecrets(secrets, taken.secrets, secretPaths))
  }
  const chip = (name: View, label: string) => (
    <button type="button" className="chip" aria-pressed={view === name} onClick={() => open(name)}>
      {label}
    </button>
  )
  const messages = Object.entries(errors)

  return (
    <section className="card" aria-labelledby="values-head">
      <header>
        <h2 id="values-head">Values</h2>
        <span className="faint small">
          {changed === 0 ? formTexts.defaults : `${changed} ${changed === 1 ? 'differs' : 'differ'} from the defaults`}
        </span>
        <span className="end">
          <CopyButton
            icon
            label="Copy values"
            text={view === 'all' ? all : maskedYaml(withSecrets(values, secrets), secretPaths)}
          />
        </span>
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-3)' }}>
        <div className="chips">
          {chip('difference', 'Diff')}
          {chip('all', 'All values')}
          {chip('edit', 'Edit')}
        </div>
        {view === 'difference' &&
          (lines.length > 0 ? (
            <Diff label="Values that differ from the defaults" text={[`# ${heading}`, ...lines].join('\n')} />
          ) : (
            <p className="dim small">
              {parts
                ? 'No changes to the defaults. To change something, ' +
                  `choose Edit and write YAML keyed by service: ${parts.join(', ')}.`
                : 'No changes to the defaults. Use the form, or choose Edit and write YAML.'}
            </p>
          ))}
        {view === 'all' && (
          <pre className="yaml tall" tabIndex={0} role="group" aria-label="All values">
            {all.split('\n').map((line, i) => (
              <span key={i}>{line || ' '}</span>
            ))}
          </pre>
        )}
        {view === 'edit' && (
          <Editor
            text={draft ?? ''}
            bad={problems.map((error) => error.line)}
            onText={edit}
            aria-label="Values as YAML"
            aria-invalid={problems.length > 0 || undefined}
            aria-describedby="yaml-errors"
            placeholder={'# Only what differs from the defaults, such as\n# resources:\n#   memory: 1Gi'}
          />
        )}
        <div id="yaml-errors" role="status">
          <ul className="ticks small">
            {problems.map((error) => (
              <li key={`${error.line}${error.message}`}>
                <VerdictIcon verdict="failed" label="Error" />
                <span>
                  Line {error.line}: {error.message}
                </span>
              </li>
            ))}
            {problems.length === 0 &&
              messages.map(([path, messages]) => (
                <li key={path}>
                  <VerdictIcon verdict="failed" label="Error" />
                  <span className="break">
                    <code>{path || 'values'}</code> {messages.join(' ')}
                  </span>
                </li>
              ))}
          </ul>
        </div>
        <p className="tiny faint">
          {parts ? '' : 'The form and this text show the same values. Edit either one. '}Only changes to the defaults
          are saved, so an upgrade brings the new defaults. Secrets are hidden.
        </p>
      </div>
    </section>
  )
}
