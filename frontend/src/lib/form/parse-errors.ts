/**
 * Texts of a form that cannot be read: while there is one, nothing may be sent, since the last values that could be
 * read are older.
 */
import { useCallback, useEffect, useState } from 'react'

/** Reports what is wrong at a place of the form, null when it is fixed. */
export type ReportParseError = (place: string, problem: string | null) => void

/** What cannot be read now, null for nothing, and the way for the parts of the form to say it. */
export function useParseErrors(): [string | null, ReportParseError] {
  const [problems, setProblems] = useState<Record<string, string>>({})
  const report = useCallback<ReportParseError>(
    (place, problem) =>
      setProblems((before) => {
        if ((before[place] ?? null) === problem) return before
        const { [place]: _, ...others } = before
        return problem === null ? others : { ...others, [place]: problem }
      }),
    [],
  )
  return [Object.values(problems)[0] ?? null, report]
}

/** Reports it for as long as the part of the form is there. */
export function useReportParseError(report: ReportParseError, place: string, problem: string | null): void {
  useEffect(() => {
    report(place, problem)
    return () => report(place, null)
  }, [report, place, problem])
}
