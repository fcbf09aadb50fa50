import { expect, test } from 'vitest'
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
