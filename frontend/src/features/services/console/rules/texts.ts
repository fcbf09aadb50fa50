/** Messages for why a console ended. */
import type { ProblemDetails } from '../../../../api/types'

export const consoleTexts = {
  ended: 'The process has exited',
  lost: 'The connection was lost',
  connected: (where: string) => `Connected to ${where}. Press Esc, then Tab to leave the terminal.`,
  notRunning: 'The container is not running; see its logs for the reason.',
  closed: 'The console is closed',
  exitCode: (code: number) => `Its exit code is ${code}.`,
}

export interface ConsoleEnd {
  why: string
  exitCode?: number | null
  problem?: ProblemDetails | null
}

const reasons: Record<string, [title: string, detail: string]> = {
  closed: [consoleTexts.closed, 'Nothing is running any more.'],
  idle: ['The console was closed', 'It was idle for too long.'],
  longest: ['The console was closed', 'It reached the maximum session duration.'],
  left: [consoleTexts.lost, 'The portal lost contact with this page. The console’s process has ended.'],
  cut: [consoleTexts.lost, 'The console’s process has ended.'],
}

/** The title and detail shown in place of a disconnected terminal. */
export function endTexts({ why, exitCode, problem }: ConsoleEnd): [title: string, detail: string] {
  if (problem) return [problem.title, problem.detail]
  if (why !== 'exited') return reasons[why] ?? [consoleTexts.lost, 'The console’s process has ended.']
  return exitCode ? [consoleTexts.ended, consoleTexts.exitCode(exitCode)] : [consoleTexts.ended, '']
}
