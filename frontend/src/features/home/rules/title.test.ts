import { expect, test } from 'vitest'
import { sharedTexts } from '../../../lib/texts'
import { attentionVerdict } from './attention'
import { homeTexts } from './texts'
import { homeTitle } from './title'

const none = { healthy: 0, progressing: 0, degraded: 0, failed: 0, suspended: 0, unknown: 0 }

test.each([
  [[], none, sharedTexts.noServices, homeTexts.installFirst],
  [[], { ...none, healthy: 1, suspended: 1 }, homeTexts.nothingToDo, homeTexts.someHealthy(1, 2)],
  [[], { ...none, healthy: 3 }, sharedTexts.allRunning, homeTexts.allHealthy(3)],
  [
    [1],
    { ...none, healthy: 1, failed: 1 },
    homeTexts.toDo(1),
    `${homeTexts.someHealthy(1, 2)} ${homeTexts.urgentFirst}`,
  ],
])('%j', (needs, counts, title, lead) => {
  expect(homeTitle({ needs_attention: needs as never[], counts })).toEqual({ title, lead })
})

test('the icon of a line shows the kind of problem', () => {
  expect(attentionVerdict('service.failed')).toBe('failed')
  expect(attentionVerdict('cluster.unreachable')).toBe('unknown')
  expect(attentionVerdict('cluster.credential_expiring')).toBe('degraded')
})
