/** Why a console ended, in words. */
import type { ProblemDetails } from '../../../../api/types'

export const consoleTexts = {
  ended: 'The program has ended',
  lost: 'The connection was lost',
  connected: (where: string) => `Connected to ${where}. Press Esc, then Tab to leave the terminal.`,
  notRunning: 'The container is not running; its logs tell why.',
  closed: 'The console is closed',
  exitCode: (code: number) => `Its exit code is ${code}.`,
}

export interface Ended {
  why: string
  exitCode?: number | null
  problem?: ProblemDetails | null
}

const reasons: Record<string, [title: string, detail: string]> = {
  closed: [consoleTexts.closed, 'Nothing of it runs any more.'],
  idle: ['The console was closed', 'Nothing was typed for long.'],
  longest: ['The console was closed', 'It had been open as long as a console may be.'],
  left: [consoleTexts.lost, 'The portal did not hear from this page. What ran in the console has ended.'],
  cut: [consoleTexts.lost, 'What ran in the console has ended.'],
}

/** Title and detail of what is shown in place of a silent terminal. */
export function endTexts({ why, exitCode, problem }: Ended): [title: string, detail: string] {
  if (problem) return [problem.title, problem.detail]
  if (why !== 'exited') return reasons[why] ?? [consoleTexts.lost, 'What ran in the console has ended.']
  return exitCode ? [consoleTexts.ended, consoleTexts.exitCode(exitCode)] : [consoleTexts.ended, '']
}
