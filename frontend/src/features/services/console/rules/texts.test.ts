import { consoleTexts, endTexts } from './texts'

test('a problem shows its message, an exit its code, and anything unknown a lost connection', () => {
  const problem = { title: 'No shell', detail: 'Choose another.', code: 'console.no_shell', status: 409 }
  expect(endTexts({ why: 'refused', problem })).toEqual(['No shell', 'Choose another.'])
  expect(endTexts({ why: 'exited', exitCode: 0 })).toEqual([consoleTexts.ended, ''])
  expect(endTexts({ why: 'exited', exitCode: 3 })[1]).toContain('3')
  expect(endTexts({ why: 'new' })).toEqual(endTexts({ why: 'cut' }))
})
