import { SUBJECT, sentenceOf } from './sentences'

test.each([
  ['service.install', { summary: 'Install Valkey 1.0.0', cluster: 'eu' }, 'Started installing X (Valkey 1.0.0) on eu'],
  ['service.uninstall', { summary: 'Uninstall' }, 'Started uninstalling X'],
  ['stack.uninstall', { summary: 'Uninstall and delete the data' }, 'Started uninstalling X and deleting its data'],
  ['service.uninstall', { summary: 'Delete the retained data' }, 'Started deleting the data of X'],
  ['service.uninstall', { summary: 'Delete the data that was kept' }, 'Started deleting the data of X'],
  ['service.uninstall', { summary: 'Remove the entry only' }, 'Started removing the entry of X'],
  ['service.rollback', { summary: 'Roll back to revision 2' }, 'Started rolling back X to revision 2'],
  [
    'service.close_console',
    { console: 'psql', pod: 'x-0', why: 'left', seconds: 25 },
    'Closed the psql console of X after 25 s',
  ],
  [
    'service.provider_action',
    { provider: 'acme', summary: 'Restart', reason: 'It hangs' },
    'Started “Restart” on X for the provider acme: It hangs',
  ],
  ['incident.update', { kind: 'resolved' }, 'Resolved an incident of X'],
  ['service.label', { labels: '' }, 'Removed the labels of X'],
  ['cluster.rename', { before: 'old' }, 'Renamed the cluster old to X'],
  ['member.change_role', {}, 'Changed the role of X'],
  ['backup.make', { size: 1 }, 'Recorded backup.make for X'],
])('%s with %j reads as a sentence', (action, detail, sentence) => {
  expect(sentenceOf({ action, detail }).replace(SUBJECT, 'X')).toBe(sentence)
})
