/** The context shared by all parts of the schema form. */
import { createContext, type ReactNode, useContext } from 'react'
import type { Bindable, ClusterOptions, Json, Values } from '../../api/types'
import type { FormField } from '../../lib/form/fields'
import type { ReportParseError } from '../../lib/form/parse-errors'
import type { SecretValues } from '../../lib/form/secrets'
import type { FieldErrors } from '../../lib/form/validate'

export interface SchemaFormState {
  fields: Map<string, FormField>
  errors: FieldErrors
  options: ClusterOptions | null
  /** The cluster's services that this one can be bound to; null until loaded. */
  bindable: Bindable[] | null
  clusterName: string | null
  /** "change": an empty secret keeps its current value. */
  mode: 'install' | 'change'
  /** Whether immutable fields are locked. */
  isInstalled: boolean
  /** Whether the form was derived from a third-party chart, which does not declare what it requires. */
  isDerived: boolean
  secrets: SecretValues
  /** The service's current values, with a mask for each secret. */
  stored: Values
  isChanged: (path: string) => boolean
  /** The user's override, in which null removes a value. */
  ownOf: (path: string) => Json | undefined
  baseOf: (path: string) => Json | undefined
  onChange: (path: string, value: Json | undefined) => void
  onSecret: (path: string, value: string) => void
  onUndo: (path: string) => void
  /** The path of the values that a link leads to. */
  target?: string
  /** Maintainer tools rendered below each field. */
  tools?: (field: FormField) => ReactNode
  /** Reports a parse error in a field. */
  report: ReportParseError
}

export const SchemaFormContext = createContext<SchemaFormState | null>(null)

export function useSchemaForm(): SchemaFormState {
  const state = useContext(SchemaFormContext)
  if (!state) throw new Error('This part belongs inside a SchemaForm.')
  return state
}
