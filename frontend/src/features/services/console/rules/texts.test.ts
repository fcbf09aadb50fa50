import { consoleTexts, endTexts } from './texts'

test('a problem is shown in its own words, an exit with its code, anything unknown as a lost connection', () => {
  const problem = { title: 'No shell', detail: 'Choose another.', code: 'console.no_shell', status: 409 }
  expect(endTexts({ why: 'refused', problem })).toEqual(['No shell', 'Choose another.'])
  expect(endTexts({ why: 'exited', exitCode: 0 })).toEqual([consoleTexts.ended, ''])
  expect(endTexts({ why: 'exited', exitCode: 3 })[1]).toContain('3')
  expect(endTexts({ why: 'new' })).toEqual(endTexts({ why: 'cut' }))
})
