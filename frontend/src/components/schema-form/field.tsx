/** One field: label, control, help or error, and reset to default. */

import type { FieldProps } from '@rjsf/utils'
import type { ReactElement } from 'react'
import type { Json } from '../../api/types'
import { type FormField, isAskedPassword, isWide, typeOf, valueText } from '../../lib/form/fields'
import { pathOf } from '../../lib/form/flat'
import { formTexts } from '../../lib/form/texts'
import { errorsAt } from '../../lib/form/validate'
import { VerdictIcon } from '../icon'
import { type SchemaFormState, useSchemaForm } from './context'
import { Control } from './control'
import { Help } from './help'

function before(value: Json | undefined, field: FormField): string {
  if (value === undefined || value === null || value === '') return 'empty'
  if (typeof value === 'boolean') return value ? 'on' : 'off'
  return valueText(value, field) || 'the package default'
}

/** Many charts render without a password and only their containers fail to start, which no check detects. */
function lacksPassword(field: FormField, form: SchemaFormState): boolean {
  const isAsked = isAskedPassword(field)
  return form.mode === 'install' && form.isDerived && isAsked && !form.secrets[field.path] && !form.baseOf(field.path)
}

/** A rarely used binding is offered only where the cluster has such a service. */
const hasNothingToBind = ({ form: { accepts, level } }: FormField, { bindable, tools }: SchemaFormState): boolean =>
  accepts !== undefined && level === 'advanced' && !tools && !bindable?.some(({ type }) => type === accepts)

export function SchemaField({ name, formData }: Pick<FieldProps, 'name' | 'formData'>): ReactElement | null {
  const form = useSchemaForm()
  const path = pathOf(name)
  const field = form.fields.get(path)
  if (!field || (!formData && hasNothingToBind(field, form))) return null
  const id = `value-${name}`
  const errors = errorsAt(form.errors, path)
  const locked = form.isInstalled && field.form.immutable
  const help = locked ? `It cannot be changed after installation. ${field.description}`.trim() : field.description
  const changed = form.isChanged(path)
  const shape = `${typeOf(field.schema) === 'boolean' ? ' bool' : ''}${isWide(field) ? ' wide' : ''}`
  return (
    <div className={`field${errors.length ? ' err' : ''}${shape}`} data-path={path}>
      <label htmlFor={id}>
        {field.title}
        {field.required && !field.secret && (
          <span className="faint" aria-hidden="true">
            {' '}
            *
          </span>
        )}
      </label>
      <Control
        id={id}
        field={field}
        value={formData as Json | undefined}
        locked={locked}
        described={`${id}-help`}
        invalid={errors.length > 0}
      />
      <span className="help" id={`${id}-help`}>
        {errors.length > 0 ? errors.join(' ') : help && <Help text={help} />}
        {errors.length === 0 && lacksPassword(field, form) && (
          <>
            {' '}
            <VerdictIcon verdict="degraded" label="Warning" /> {formTexts.emptyPassword}
          </>
        )}
        {changed && !field.secret && field.form.widget !== 'variables' && field.form.widget !== 'files' && (
          <>
            {' '}
            The default is {before(form.baseOf(path), field)}.{' '}
            <button type="button" className="link-btn" onClick={() => form.onUndo(path)}>
              Reset
            </button>
          </>
        )}
      </span>
      {form.tools?.(field)}
    </div>
  )
}
