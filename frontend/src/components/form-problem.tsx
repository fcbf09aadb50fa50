/** A form's error: at its fields where it names them, else as a panel. */
import type { ReactNode } from 'react'
import { asProblem } from '../api/client'
import { ProblemPanel } from './problem-panel'

export const fieldErrors = (error: unknown): Record<string, string[]> => (error ? asProblem(error).fields : {})

/** `fields` are those that show their own errors. */
export function FormProblem({ error, fields }: { error: unknown; fields: string[] }): ReactNode {
  return error && !fields.some((name) => name in fieldErrors(error)) ? <ProblemPanel problem={error} alert /> : null
}
