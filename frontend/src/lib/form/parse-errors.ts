/** Parse errors in a form: any of them blocks submission, since the last parsed values are out of date. */
import { useCallback, useEffect, useState } from 'react'

/** Reports a parse error at a form location; null clears it. */
export type ReportParseError = (place: string, problem: string | null) => void

/** The current parse error, or null, and the callback for controls to report one. */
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

/** Reports the error while the component is mounted. */
export function useReportParseError(report: ReportParseError, place: string, problem: string | null): void {
  useEffect(() => {
    report(place, problem)
    return () => report(place, null)
  }, [report, place, problem])
}
