/** The install form exactly as users see it, with publisher tools below each field. */
import { lazy, type ReactElement, Suspense, useMemo, useState } from 'react'
import type { Corrected, Corrections, Values } from '../../../api/types'
import { Button } from '../../../components/button'
import { Field } from '../../../components/field'
import { Menu } from '../../../components/menu'
import { Skeleton } from '../../../components/states'
import { allValues } from '../../../lib/form/all-values'
import type { FormField } from '../../../lib/form/fields'
import type { ReportParseError } from '../../../lib/form/parse-errors'
import type { SecretValues } from '../../../lib/form/secrets'
import { mergeValues } from '../../../lib/form/values'
import { fieldErrors, shownFields, withFieldMoved, withFieldShown, withTexts } from '../rules/corrections'
import { providerTexts } from '../rules/texts'

const SchemaForm = lazy(() =>
  import('../../../components/schema-form/schema-form').then((module) => ({ default: module.SchemaForm })),
)

function FieldTexts({
  field,
  corrections,
  onChange,
  onClose,
}: {
  field: FormField
  corrections: Corrections
  onChange: (texts: { label?: string; help?: string }) => void
  onClose: () => void
}): ReactElement {
  const own = corrections.fields?.find((each) => each.path === field.path)
  return (
    <fieldset className="entry">
      <legend>{field.path}</legend>
      <div className="stack">
        <Field
          label="Label"
          autoFocus
          maxLength={80}
          defaultValue={own?.label ?? field.title}
          onChange={(event) => onChange({ label: event.target.value })}
        />
        <Field
          label="Help"
          maxLength={500}
          defaultValue={own?.help ?? field.description}
          help="Shown below the field."
          onChange={(event) => onChange({ help: event.target.value })}
        />
        <Button small onClick={onClose}>
          Done
        </Button>
      </div>
    </fieldset>
  )
}

export function FormCorrections({
  corrections,
  seen,
  onChange,
  onUnreadable,
}: {
  corrections: Corrections
  seen: Corrected
  onChange: (corrections: Corrections) => void
  onUnreadable: ReportParseError
}): ReactElement {
  const [editing, setEditing] = useState('')
  const [secrets, setSecrets] = useState<SecretValues>({})
  const { form } = seen
  const shown = useMemo(() => shownFields(form.schema, form.secrets), [form])
  const base = useMemo(() => mergeValues(form.values, form.plans[0]?.values ?? {}), [form])
  const tools = (field: FormField): ReactElement => {
    if (field.form.group === allValues)
      return (
        <Button small variant="quiet" onClick={() => onChange(withFieldShown(corrections, shown, field.path, true))}>
          Add to the form
        </Button>
      )
    if (editing === field.path)
      return (
        <FieldTexts
          field={field}
          corrections={corrections}
          onChange={(texts) => onChange(withTexts(corrections, shown, field.path, texts))}
          onClose={() => setEditing('')}
        />
      )
    const at = shown.findIndex((each) => each.path === field.path)
    return (
      <Menu
        label={`Change the field ${field.title}`}
        items={[
          { label: 'Change label and help', onSelect: () => setEditing(field.path) },
          {
            label: 'Move up',
            disabled: at === 0 ? 'It is the first one.' : undefined,
            onSelect: () => onChange(withFieldMoved(corrections, shown, field.path, -1)),
          },
          {
            label: 'Move down',
            disabled: at === shown.length - 1 ? 'It is the last one.' : undefined,
            onSelect: () => onChange(withFieldMoved(corrections, shown, field.path, 1)),
          },
          {
            label: 'Remove from the form',
            onSelect: () => onChange(withFieldShown(corrections, shown, field.path, false)),
          },
        ]}
      >
        <button type="button" className="link-btn small" aria-label={`Change the field ${field.title}`}>
          Change the field
        </button>
      </Menu>
    )
  }
  const hidden = (corrections.fields ?? []).filter((each) => each.ask === false && form.schema['x-all-values'] !== true)
  return (
    <section className="card" aria-labelledby="form">
      <header>
        <h2 id="form">{providerTexts.installForm}</h2>
        <span className="faint small">what you enter becomes the default</span>
      </header>
      <div className="pad form-pad">
        <Suspense fallback={<Skeleton height="12rem" />}>
          <SchemaForm
            schema={form.schema}
            secretPaths={form.secrets}
            base={base}
            values={(corrections.defaults ?? {}) as Values}
            secrets={secrets}
            errors={fieldErrors(seen.unfit)}
            tools={tools}
            onChange={(defaults) => onChange({ ...corrections, defaults })}
            onSecrets={setSecrets}
            onUnreadable={onUnreadable}
          />
        </Suspense>
        {shown.length === 0 && <p className="dim">The form has no fields. All values are available through search.</p>}
        {Object.values(secrets).some(Boolean) && (
          <p className="small dim" role="status">
            Secrets are not saved: everybody could read a default. Each person enters their own.
          </p>
        )}
        {hidden.length > 0 && (
          <div className="stack gap-top">
            <h3>Not in the form</h3>
            {hidden.map(({ path }) => (
              <div className="row" key={path}>
                <code className="grow break">{path}</code>
                <Button
                  small
                  aria-label={`Add to the form: ${path}`}
                  onClick={() => onChange(withFieldShown(corrections, shown, path, true))}
                >
                  Add to the form
                </Button>
              </div>
            ))}
          </div>
        )}
      </div>
    </section>
  )
}
