import { MutationObserver, QueryClient, QueryObserver } from '@tanstack/react-query'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { allChanged, type Changes } from './changes'
import { createReader } from './follow-organization'
import { removalOf } from './removals'

const changed = (services: string[]): Changes => ({ ...allChanged, everything: false, services })

beforeEach(() => vi.useFakeTimers())
afterEach(() => vi.useRealTimers())

test('frequent changes are throttled to one refetch per two seconds after a burst, per query', async () => {
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Number.POSITIVE_INFINITY } } })
  const read = { list: 0, mine: 0 }
  const ask = (queryKey: string[], name: keyof typeof read) =>
    new QueryObserver(client, { queryKey, queryFn: () => ++read[name] }).subscribe(() => undefined)
  const ends = [ask(['org', 'home', 'services'], 'list'), ask(['service', 'mine'], 'mine')]
  await vi.advanceTimersByTimeAsync(0)
  expect(read).toEqual({ list: 1, mine: 1 })

  const reader = createReader(client, 'home')
  for (let passed = 0; passed < 4_000; passed += 200) {
    reader.take(changed(['other']))
    await vi.advanceTimersByTimeAsync(200)
  }
  expect(read.mine).toBe(1)
  expect(read.list).toBe(1 + 3 + 1)

  // Meanwhile the list's refetch is throttled.
  for (const count of [2, 3, 4]) {
    reader.take(changed(['other']))
    reader.take(changed(['mine']))
    await vi.advanceTimersByTimeAsync(50)
    expect(read.mine).toBe(count)
  }
  expect(read.list).toBe(6)
  reader.stop()
  for (const end of ends) end()
})

/** Observes slow queries; records when each request started and which responses were shown. */
function observeSlowly(keys: string[][], milliseconds = 100) {
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Number.POSITIVE_INFINITY } } })
  const began = Date.now()
  const asked: string[] = []
  const shown: number[] = []
  for (const queryKey of keys) {
    client.setQueryData(queryKey, 0)
    const queryFn = () => {
      const at = Date.now() - began
      asked.push(`${queryKey.at(-1)} ${at}`)
      return new Promise<number>((resolve) => setTimeout(resolve, milliseconds, at))
    }
    new QueryObserver(client, { queryKey, queryFn, notifyOnChangeProps: ['data'] }).subscribe(({ data }) => {
      if (data) shown.push(data)
    })
  }
  return { client, reader: createReader(client, 'home'), asked, shown }
}

test('an in-flight response is shown, then refetched for a change that arrived meanwhile', async () => {
  const { reader, shown } = observeSlowly([['service', 'mine']])
  reader.take(changed(['mine']))
  await vi.advanceTimersByTimeAsync(60)
  reader.take(changed(['mine']))
  await vi.advanceTimersByTimeAsync(1_000)
  expect(shown).toEqual([30, 150])
})

test('a service is refetched before its subresources and the lists', async () => {
  const { reader, asked } = observeSlowly([
    ['org', 'home', 'overview'],
    ['service', 'mine', 'objects'],
    ['service', 'mine'],
  ])
  reader.take(changed(['mine']))
  await vi.advanceTimersByTimeAsync(1_000)
  expect(asked).toEqual(['mine 30', 'overview 130', 'objects 130'])
})

test('a request that hangs is replaced after three seconds', async () => {
  const { reader, asked } = observeSlowly([['service', 'mine']], 60_000)
  reader.take(changed(['mine']))
  await vi.advanceTimersByTimeAsync(60)
  reader.take(changed(['mine']))
  await vi.advanceTimersByTimeAsync(10_000)
  expect(asked).toEqual(['mine 30', 'mine 3060'])
})

test('a resource being removed is not refetched until its dialog closes', async () => {
  const { client, reader, asked } = observeSlowly([
    ['service', 'leaving'],
    ['service', 'staying'],
  ])
  const removal = new MutationObserver(client, { ...removalOf(['service', 'leaving']), mutationFn: async () => null })
  const closeDialog = removal.subscribe(() => undefined)
  await removal.mutate()
  reader.take(changed(['leaving', 'staying']))
  await vi.advanceTimersByTimeAsync(1_000)
  expect(asked).toEqual(['staying 30'])

  closeDialog()
  reader.take(changed(['leaving']))
  await vi.advanceTimersByTimeAsync(1_000)
  expect(asked).toEqual(['staying 30', 'leaving 1030'])
})
