import { labelsOf, labelText, readLabel } from './labels'

test('a label is parsed from its text form', () => {
  expect(readLabel(' team = payments ')).toEqual(['team', 'payments'])
  expect(readLabel('plain')).toEqual(['plain', ''])
  expect(readLabel('  ')).toBeNull()
  expect(readLabel('=payments')).toBeNull()
  expect(labelsOf(['team=a', 'env=prod', 'team=b'])).toEqual({ team: 'b', env: 'prod' })
  expect([labelText('team', 'payments'), labelText('plain', '')]).toEqual(['team=payments', 'plain'])
})
