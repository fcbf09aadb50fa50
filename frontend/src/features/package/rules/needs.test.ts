import { expect, test } from 'vitest'
import type { Values } from '../../../api/types'
import { kubernetesText, needsOf } from './needs'
import { packageTexts } from './texts'

test.each([
  ['>=1.29.0-0', packageTexts.orNewer('1.29')],
  ['>=1.30', packageTexts.orNewer('1.30')],
  ['>=1.29.0-0 <1.33.0-0', '>=1.29.0 <1.33.0'],
])('%s reads %s', (range, words) => {
  expect(kubernetesText(range)).toBe(words)
})

test('needs are described in words', () => {
  expect(needsOf({ kubernetes: '>=1.29.0-0', storage: true, gpu: 1 })).toEqual([
    { name: 'Kubernetes', value: packageTexts.orNewer('1.29') },
    { name: packageTexts.storage, value: packageTexts.storageClass },
    { name: 'Gpu', value: '1' },
    { name: packageTexts.permissions, value: packageTexts.oneNamespace },
  ])
})

test('downloads are named by their texts', () => {
  const downloads = [{ path: 'patroni.index', text: 'Each server fetches Patroni.' }]
  expect(needsOf({ downloads })[0]).toEqual({ name: 'Downloads', value: 'Each server fetches Patroni.' })
})

test('an unsupported kind of cluster is named once, and says whether that depends on the values', () => {
  const when = { path: 'replicas', above: 1 }
  const unsupported: Values[] = [{ cluster: 'ipv6', when }, { cluster: 'ipv6', when }, { cluster: 'openshift' }]
  expect(needsOf({ unsupported })[0]).toEqual({
    name: 'Unsupported',
    value: 'IPv6, with some plans or settings; OpenShift',
  })
})
