/**
 * A package's form, generated from its schema: collapsed groups that summarize their values, conditional fields, and
 * pickers with options from the cluster. It is a view of the user's overrides of the base values.
 */
import Form from '@rjsf/core/lib/components/Form.js'
import type { FieldProps, ObjectFieldTemplateProps, RJSFSchema, UiSchema } from '@rjsf/utils'
import { type ReactElement, useMemo, useState } from 'react'
import type { Bindable, ClusterOptions, Json, Values } from '../../api/types'
import { allValues, filterFields, otherValues } from '../../lib/form/all-values'
import {
  type FormField,
  type FormGroup,
  fieldsOf,
  groupSummary,
  groupsOf,
  isRetiredSwitch,
  isShown,
  type Schema,
} from '../../lib/form/fields'
import { flatData, flatSchema, keyOf, pathOf } from '../../lib/form/flat'
import { noEvalValidator } from '../../lib/form/no-eval'
import type { ReportParseError } from '../../lib/form/parse-errors'
import type { SecretValues } from '../../lib/form/secrets'
import { formTexts } from '../../lib/form/texts'
import { errorsAt, type FieldErrors } from '../../lib/form/validate'
import { getPath, mergeValues, sameJson, setPath, unsetPath } from '../../lib/form/values'
import { Icon } from '../icon'
import { SearchField } from '../search-field'
import { SchemaFormContext, type SchemaFormState, useSchemaForm } from './context'
import { SchemaField } from './field'

export interface SchemaFormProps {
  schema: Schema
  /** Paths the package declares secret. */
  secretPaths?: string[]
  /** The base values: the package's defaults merged with the plan. */
  base: Values
  /** The user's overrides of the base, without secrets. */
  values: Values
  secrets: SecretValues
  stored?: Values
  errors?: FieldErrors
  options?: ClusterOptions | null
  bindable?: Bindable[] | null
  clusterName?: string | null
  mode?: 'install' | 'change'
  /** Whether the service is installed, which locks immutable fields and hides those of the install. */
  isInstalled?: boolean
  /** Paths that another control of the page sets, such as the replica count set by a plan. */
  hiddenPaths?: string[]
  /** The path of the values that a link leads to. Their group opens and gets the focus. */
  target?: string
  /** Maintainer tools rendered below each field. */
  tools?: SchemaFormState['tools']
  onChange: (values: Values) => void
  onSecrets: (secrets: SecretValues) => void
  /** Reports parse errors in fields, which block submission. */
  onUnreadable: ReportParseError
}

/** The user's overrides with `value` set at the path; a value equal to the base is not an override. */
export function changeValue(base: Values, values: Values, path: string, value: Json | undefined): Values {
  if (value === undefined || sameJson(getPath(base, path), value)) return unsetPath(values, path)
  return setPath(unsetPath(values, path), path, value)
}

/** The summary of a collapsed group that has only untouched secrets. */
function secretText(group: FormGroup, mode: 'install' | 'change'): string {
  const secret = group.fields.filter((field) => field.secret)
  if (secret.length === 0) return ''
  if (mode === 'change') return 'unchanged'
  return secret.every((field) => field.form.generate) ? 'generated' : ''
}

function reveal(heading: HTMLElement | null): void {
  heading?.focus({ preventScroll: true })
  heading?.scrollIntoView({ block: 'center' })
}

function Group({
  group,
  merged,
  children,
}: {
  group: FormGroup
  merged: Values
  children: ReactElement[]
}): ReactElement {
  const { isChanged, errors, secrets, mode, target } = useSchemaForm()
  const isTarget = group.fields.some(({ path }) => `${path}.`.startsWith(`${target ?? ''}.`))
  const bad = group.fields.some((field) => errorsAt(errors, field.path).length > 0)
  const changed = (path: string) => isChanged(path) || Boolean(secrets[path])
  // A group opened by an error stays open once the error is fixed.
  const [opened, setOpened] = useState(isTarget)
  const [wasBad, setWasBad] = useState(false)
  if (bad !== wasBad) {
    setWasBad(bad)
    if (bad) setOpened(true)
  }
  if (group.name === 'Basics')
    return (
      <div className="block-basics">
        <div className="fields">{children}</div>
      </div>
    )
  return (
    <details className="more" open={opened} onToggle={(event) => setOpened(event.currentTarget.open)}>
      <summary ref={isTarget ? reveal : undefined}>
        <Icon name="right" className="chev" />
        {group.name}
        <span className="end">
          {bad ? (
            <b className="danger-text">{formTexts.hasErrors}</b>
          ) : (
            groupSummary(group, merged, changed) || secretText(group, mode)
          )}
        </span>
      </summary>
      <div className="fields">{children}</div>
    </details>
  )
}

interface Search {
  text: string
  /** The number of searchable values. */
  count: number
  onText: (text: string) => void
}

/** A search over all values that have no form field. */
function AllValues({ search, children }: { search: Search; children: ReactElement[] }): ReactElement {
  return (
    <details className="more" open={search.text !== '' || undefined}>
      <summary>
        <Icon name="right" className="chev" />
        {allValues}
        <span className="end">{search.count} more, searchable</span>
      </summary>
      <div className="stack" style={{ '--gap': 'var(--aw-4)' }}>
        <SearchField
          label="Search all values"
          placeholder="Name or description"
          value={search.text}
          onChange={search.onText}
        />
        {children.length > 0 && <div className="fields">{children}</div>}
        {search.text !== '' && children.length === 0 && (
          <p className="dim small">No value of this chart matches the search.</p>
        )}
      </div>
    </details>
  )
}

interface Context {
  groups: FormGroup[]
  merged: Values
  search: Search
}

function GroupedObject({
  properties,
  registry,
}: ObjectFieldTemplateProps<Record<string, Json>, RJSFSchema, Context>): ReactElement {
  const { groups, merged, search } = registry.formContext
  const content = new Map(properties.map((property) => [pathOf(property.name), property.content]))
  const contentOf = (group: FormGroup | undefined) =>
    (group?.fields ?? []).flatMap((field) => {
      const each = content.get(field.path)
      return each ? [each] : []
    })
  return (
    <>
      {groups
        .filter((group) => group.name !== allValues)
        .map((group) => (
          <Group key={group.name} group={group} merged={merged}>
            {contentOf(group)}
          </Group>
        ))}
      {search.count > 0 && (
        <AllValues search={search}>{contentOf(groups.find((group) => group.name === allValues))}</AllValues>
      )}
    </>
  )
}

const templates = { ObjectFieldTemplate: GroupedObject }
const fieldOf = (props: FieldProps<Record<string, Json>, RJSFSchema, Context>): ReactElement | null => (
  <SchemaField name={props.name} formData={props.formData} />
)
const customFields = { value: fieldOf }
const FieldFrame = ({ children }: { children: React.ReactNode }): ReactElement => <>{children}</>

export function SchemaForm(props: SchemaFormProps): ReactElement {
  const {
    schema,
    secretPaths,
    base,
    values,
    secrets,
    errors = {},
    options = null,
    bindable = null,
    clusterName = null,
    mode = 'install',
    isInstalled = false,
    hiddenPaths,
    tools,
    onChange,
    onSecrets,
    onUnreadable,
  } = props
  const [search, setSearch] = useState('')
  const others = useMemo(
    () => otherValues(schema, secretPaths).filter((field) => !hiddenPaths?.includes(field.path)),
    [schema, secretPaths, hiddenPaths],
  )
  const found = filterFields(others, search, (path) => getPath(values, path) !== undefined || Boolean(secrets[path]))
  const foundPaths = JSON.stringify(found.map((field) => field.path))
  const all = useMemo(() => {
    const paths = new Set<string>(JSON.parse(foundPaths))
    const visibleFields = fieldsOf(schema, secretPaths).filter((field) => !hiddenPaths?.includes(field.path))
    return [...visibleFields, ...others.filter((field) => paths.has(field.path))]
  }, [schema, secretPaths, hiddenPaths, others, foundPaths])
  const merged = useMemo(() => mergeValues(base, values), [base, values])
  // A retired switch that was just turned off stays, so that it keeps the focus and can be turned on again.
  const wasOn = (field: FormField) => isRetiredSwitch(field) && isShown(field, mergeValues(base, props.stored ?? {}))
  const shownPaths = JSON.stringify(
    all.flatMap((field) => (isShown(field, merged, all, isInstalled) || wasOn(field) ? [field.path] : [])),
  )
  const shown = useMemo(() => {
    const paths = new Set<string>(JSON.parse(shownPaths))
    return all.filter((field) => paths.has(field.path))
  }, [all, shownPaths])
  const flat = useMemo(() => flatSchema(shown), [shown])
  const uiSchema = useMemo<UiSchema<Record<string, Json>, RJSFSchema, Context>>(
    () => Object.fromEntries(shown.map((field) => [keyOf(field.path), { 'ui:field': 'value' }])),
    [shown],
  )

  const state: SchemaFormState = {
    fields: new Map(all.map((field) => [field.path, field])),
    errors,
    options,
    bindable,
    clusterName,
    mode,
    isInstalled,
    isDerived: schema['x-all-values'] === true,
    secrets,
    stored: props.stored ?? {},
    isChanged: (path) => getPath(values, path) !== undefined,
    ownOf: (path) => getPath(values, path),
    baseOf: (path) => getPath(base, path),
    onChange: (path, value) => onChange(changeValue(base, values, path, value)),
    onSecret: (path, value) => onSecrets({ ...secrets, [path]: value }),
    onUndo: (path) => onChange(unsetPath(values, path)),
    target: props.target,
    tools,
    report: onUnreadable,
  }
  return (
    <SchemaFormContext value={state}>
      <Form<Record<string, Json>, RJSFSchema, Context>
        tagName="div"
        schema={flat as RJSFSchema}
        uiSchema={uiSchema}
        formData={flatData(shown, merged) as Record<string, Json>}
        formContext={{
          groups: groupsOf(shown),
          merged,
          search: { text: search, count: others.length, onText: setSearch },
        }}
        validator={noEvalValidator as never}
        fields={customFields}
        templates={{ ...templates, FieldTemplate: FieldFrame as never }}
        noValidate
        showErrorList={false}
      >
        {true}
      </Form>
    </SchemaFormContext>
  )
}
