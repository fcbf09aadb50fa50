/** What every part of the schema form can ask for. */
import { createContext, type ReactNode, useContext } from 'react'
import type { Bindable, ClusterOptions, Json } from '../../api/types'
import type { FormField } from '../../lib/form/fields'
import type { ReportParseError } from '../../lib/form/parse-errors'
import type { SecretValues } from '../../lib/form/secrets'
import type { FieldErrors } from '../../lib/form/validate'

export interface SchemaFormState {
  fields: Map<string, FormField>
  errors: FieldErrors
  options: ClusterOptions | null
  /** The services of the cluster that this one can be bound to; null while they are not known. */
  bindable: Bindable[] | null
  clusterName: string | null
  /** "change": an empty secret keeps what it was. */
  mode: 'install' | 'change'
  /** Whether what is immutable cannot be changed any more. */
  isInstalled: boolean
  /** Whether the form was derived from a chart of others, which does not say what it needs. */
  isDerived: boolean
  secrets: SecretValues
  isChanged: (path: string) => boolean
  baseOf: (path: string) => Json | undefined
  onChange: (path: string, value: Json | undefined) => void
  onSecret: (path: string, value: string) => void
  onUndo: (path: string) => void
  /** What stands below each field for the form's maintainer. */
  tools?: (field: FormField) => ReactNode
  /** Reports that the text of a field cannot be read. */
  report: ReportParseError
}

export const SchemaFormContext = createContext<SchemaFormState | null>(null)

export function useSchemaForm(): SchemaFormState {
  const state = useContext(SchemaFormContext)
  if (!state) throw new Error('This part belongs inside a SchemaForm.')
  return state
}
