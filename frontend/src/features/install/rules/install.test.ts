import { expect, test } from 'vitest'
import type { PreflightResult } from '../../../api/types'
import { chooseCluster, choosePlan, clusterRefusal } from './choice'
import { emptyDraft, initialDraft, readDraft, serverErrors } from './draft'
import { refusalAtField } from './refusal'
import { installTexts } from './texts'

const checked = (id: string, verdict: 'fits' | 'risk' | 'no'): PreflightResult['clusters'][number] => ({
  cluster: { id, name: `cluster-${id}`, is_practice: false },
  verdict,
  findings: [],
  requests: null,
})

test('by default a fitting cluster is preferred to a risky one, and an unfit one is never chosen', () => {
  expect(chooseCluster(null, [checked('a', 'risk'), checked('b', 'fits')])?.cluster.id).toBe('b')
  expect(chooseCluster(null, [checked('a', 'no')])).toBeNull()
})

test('a picked cluster is never replaced: not by a better one, not when it stops fitting or is gone', () => {
  expect(chooseCluster('a', [checked('a', 'risk'), checked('b', 'fits')])?.cluster.id).toBe('a')
  expect(chooseCluster('cluster-a', [checked('a', 'no'), checked('b', 'fits')])?.cluster.id).toBe('a')
  expect(chooseCluster('gone', [checked('b', 'fits')])).toBeNull()
})

test('a cluster choice that blocks the install gives the reason and the fix', () => {
  const full = {
    ...checked('a', 'no'),
    findings: [{ level: 'error' as const, code: 'room', title: 'No node has 4 cores free.', detail: '', fix: '' }],
  }
  expect(clusterRefusal('a', [full, checked('b', 'fits')])).toBe(
    installTexts.doesNotFit('cluster-a', 'No node has 4 cores free'),
  )
  expect(clusterRefusal('gone', [checked('b', 'fits')])).toBe(installTexts.clusterGone)
  expect(clusterRefusal('a', [full])).toBe(installTexts.fitsNowhere)
  expect(clusterRefusal(null, [])).toBe(installTexts.noCluster)
  expect([
    clusterRefusal('b', [full, checked('b', 'risk')]),
    clusterRefusal(null, [full, checked('b', 'fits')]),
  ]).toEqual([null, null])
})

test('a cluster stays selectable when the chart refuses the values', () => {
  const refused = {
    ...checked('a', 'no'),
    findings: [
      {
        level: 'error' as const,
        code: 'chart.invalid',
        title: 'Cannot be rendered',
        detail: 'models is empty.',
        fix: '',
      },
    ],
  }
  expect(chooseCluster(null, [refused])?.cluster.id).toBe('a')
  expect(chooseCluster(null, [checked('b', 'no'), refused, checked('c', 'risk')])?.cluster.id).toBe('c')
})

test('a refusal of the chart belongs to the field that it names first', () => {
  const field = (more = {}) => ({ 'x-form': { order: 1, group: 'Basics', ...more } })
  const schema = {
    type: 'object',
    properties: {
      backup: {
        type: 'object',
        properties: {
          enabled: { type: 'boolean', ...field() },
          prefix: field({ showIf: { path: 'backup.enabled', equals: true } }),
        },
      },
      bindings: { type: 'object', properties: { objectStore: field() } },
      models: { type: 'array', ...field() },
      replicas: field(),
    },
  }
  const at = (words: string) => Object.keys(refusalAtField(words, schema, { backup: { enabled: false } }))
  expect(at('backup.enabled needs bindings.objectStore, the store that receives the backups.')).toEqual([
    'backup.enabled',
  ])
  expect(at('backup.prefix lies in a store: name it in bindings.objectStore.')).toEqual(['bindings.objectStore'])
  expect(at('models is empty. Name at least one.')).toEqual(['models'])
  expect(at('Kafka keeps replicas of its data on 3 nodes.')).toEqual([])
  expect(at('a.backup.enabledX is odd.')).toEqual([])
})

test('a reinstall starts from the former settings, and a reload keeps later edits', () => {
  const former = { name: 'orders', values: { replicas: 3 } }
  expect(initialDraft(null, former, {})).toEqual({ ...emptyDraft, ...former })
  expect(initialDraft(JSON.stringify({ ...emptyDraft, name: 'orders-2' }), former, {}).name).toBe('orders-2')
  expect(initialDraft(JSON.stringify({ ...emptyDraft, plan: 'small' }), {}, { plan: 'large' }).plan).toBe('large')
})

test('the recommended plan is the default unless another is requested', () => {
  const plans = [{ name: 'small' }, { name: 'standard', recommended: true }]
  expect(choosePlan(null, plans)?.name).toBe('standard')
  expect(choosePlan('small', plans)?.name).toBe('small')
  expect(choosePlan('gone', plans)?.name).toBe('standard')
})

test('a draft survives a reload; an invalid one becomes an empty draft', () => {
  const draft = { ...emptyDraft, name: 'orders-db', values: { replicas: 3 } }
  expect(readDraft(JSON.stringify(draft))).toEqual(draft)
  expect(readDraft('no json')).toEqual(emptyDraft)
  expect(readDraft('[1]')).toEqual(emptyDraft)
})

test("the server's findings are mapped to their fields", () => {
  expect(serverErrors({ 'values.auth.database': ['Too long.'], name: ['Taken.'] })).toEqual({
    values: { 'auth.database': ['Too long.'] },
    own: { name: ['Taken.'] },
  })
})
