/** The messages of a service's log stream. */
import type { LogLine, LogMessage } from '../../../../api/types'

export const levels = ['error', 'warning', 'info', 'debug'] as const satisfies LogLine['level'][]

/** Lines in time order; `skipped` and `gaps` indicate lines missing before them. */
export type LineBatch = Required<Pick<LogMessage, 'lines' | 'skipped' | 'gaps'>>

/** The data of an event; null when it is not JSON. */
export function readData<T>(data: string): T | null {
  try {
    return JSON.parse(data) as T
  } catch {
    return null
  }
}
