/** Selects a field's control by widget, else by type; pickers get their options from the selected cluster. */

import { type ReactElement, useState } from 'react'
import type { Bindable, Json } from '../../api/types'
import { bindableLabel, isInOtherNamespace } from '../../lib/bindable'
import { hasFields } from '../../lib/form/entries'
import { typeOf } from '../../lib/form/fields'
import { formTexts } from '../../lib/form/texts'
import { ProgramControl, SettingsControl } from './code'
import { useSchemaForm } from './context'
import type { ControlProps } from './control-props'
import { FilesControl } from './files'
import { RowsControl } from './rows'
import { VariablesControl } from './variables'
import {
  FreeControl,
  ListControl,
  NumberControl,
  QuantityControl,
  SecretControl,
  SelectControl,
  SliderControl,
  SwitchControl,
  TextareaControl,
  TextControl,
} from './widgets'

function StorageClassControl(props: ControlProps): ReactElement {
  const { options } = useSchemaForm()
  if (!options || options.storage_classes.length === 0) return <TextControl {...props} />
  const standard = options.storage_classes.find((each) => each.is_default)
  return (
    <SelectControl
      {...props}
      choices={[
        { value: '', label: standard ? `Default (${standard.name})` : 'No default storage class', disabled: !standard },
        ...options.storage_classes.map((each) => ({
          value: each.name,
          label: `${each.name} · ${each.expandable ? 'expandable' : 'not expandable'}`,
        })),
      ]}
    />
  )
}

function IngressClassControl(props: ControlProps): ReactElement {
  const { options } = useSchemaForm()
  if (!options || options.ingress_classes.length === 0) return <TextControl {...props} />
  const standard = options.ingress_classes.find((each) => each.is_default)
  return (
    <SelectControl
      {...props}
      choices={[
        { value: '', label: standard ? `Default (${standard.name})` : 'None' },
        ...options.ingress_classes.map((each) => ({ value: each.name, label: each.name })),
      ]}
    />
  )
}

function NamespaceControl(props: ControlProps): ReactElement {
  const { options, onChange } = useSchemaForm()
  const list = `${props.id}-list`
  return (
    <>
      <input
        id={props.id}
        className="in"
        list={list}
        autoComplete="off"
        disabled={props.locked}
        value={typeof props.value === 'string' ? props.value : ''}
        onChange={(event) => onChange(props.field.path, event.target.value)}
        aria-describedby={props.described}
        aria-invalid={props.invalid || undefined}
      />
      <datalist id={list}>
        {(options?.namespaces ?? []).map((each) => (
          <option key={each.name} value={each.name} />
        ))}
      </datalist>
    </>
  )
}

/** The cluster's services with a matching binding; an existing reference to another Secret stays selectable. */
function BindingControl(props: ControlProps): ReactElement {
  const { bindable } = useSchemaForm()
  const accepts = props.field.form.accepts
  const fitting = (bindable ?? []).filter((each) => !accepts || each.type === accepts)
  const now = typeof props.value === 'string' ? props.value : ''
  if (bindable === null) return <TextControl {...props} />
  // A service in the same namespace may also be referenced with its namespace.
  const secretOf = (each: Bindable) => (now === `${each.secret}.${each.namespace}` ? now : each.secret)
  const chosen = fitting.find((each) => secretOf(each) === now)
  return (
    <>
      <SelectControl
        {...props}
        choices={[
          { value: '', label: fitting.length > 0 ? 'None' : 'None on this cluster' },
          ...fitting.map((each) => ({ value: secretOf(each), label: bindableLabel(each) })),
          ...(now && !chosen ? [{ value: now, label: `${now} (a Secret)` }] : []),
        ]}
      />
      {chosen && isInOtherNamespace(chosen) && (
        <span className="help" role="status">
          {formTexts.credentialsCopied(chosen.service, chosen.namespace ?? '')}
        </span>
      )}
    </>
  )
}

/** A list of strings, one per line; a list of objects as rows, or as YAML where the schema does not describe them. */
function EntriesControl(props: ControlProps): ReactElement {
  const hasObjects = Array.isArray(props.value) && props.value.some((entry) => typeof entry === 'object')
  const [hadObjects] = useState(hasObjects) // the editor stays while its list is emptied
  if (hasFields(props.field)) return <RowsControl {...props} control={Control} />
  if (hasObjects || hadObjects) return <SettingsControl {...props} under={props.field.path.split('.').at(-1)} />
  return <ListControl {...props} />
}

/** Source code, or settings as YAML. */
function CodeControl(props: ControlProps): ReactElement {
  return typeOf(props.field.schema) === 'string' ? <ProgramControl {...props} /> : <SettingsControl {...props} />
}

export function Control(props: ControlProps): ReactElement {
  const { schema, form, secret } = props.field
  if (secret || form.widget === 'password') return <SecretControl {...props} />
  switch (form.widget) {
    case 'textarea':
      return <TextareaControl {...props} />
    case 'slider':
      return <SliderControl {...props} />
    case 'list':
      return schema.type === 'array' ? <EntriesControl {...props} /> : <TextControl {...props} />
    case 'quantity':
      return <QuantityControl {...props} />
    case 'storageClass':
      return <StorageClassControl {...props} />
    case 'ingressClass':
      return <IngressClassControl {...props} />
    case 'bindingRef':
      return <BindingControl {...props} />
    case 'namespace':
      return <NamespaceControl {...props} />
    case 'variables':
      return <VariablesControl {...props} />
    case 'files':
      return <FilesControl {...props} />
    case 'code':
      return <CodeControl {...props} />
    default:
      break
  }
  if (Array.isArray(schema.enum))
    return (
      <SelectControl
        {...props}
        choices={(schema.enum as Json[]).map((value) => ({ value, label: value === '' ? 'Default' : String(value) }))}
      />
    )
  const type = typeOf(schema)
  if (schema.type === undefined && type === 'number') return <FreeControl {...props} />
  if (type === 'boolean') return <SwitchControl {...props} />
  if (type === 'integer' || type === 'number') return <NumberControl {...props} />
  if (type === 'array') return <EntriesControl {...props} />
  if (type === 'object') return <CodeControl {...props} />
  return <TextControl {...props} />
}
