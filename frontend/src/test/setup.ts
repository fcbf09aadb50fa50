/** Before every test: a mock API where an undeclared request fails the test, and the browser APIs that jsdom lacks. */
import '@testing-library/jest-dom/vitest'
import { cleanup, configure } from '@testing-library/react'
import { afterAll, afterEach, beforeAll, vi } from 'vitest'
import { clearToasts } from '../components/toasts'
import { server, startedOperations, unanswered } from './server'

configure({ asyncUtilTimeout: 30_000 })

const realTimeout = setTimeout
const nextTurn = () => new Promise((resolve) => realTimeout(resolve, 5))

class NoObserver {
  observe(): void {}
  unobserve(): void {}
  disconnect(): void {}
}

beforeAll(async () => {
  await server.enable()
  vi.stubGlobal('ResizeObserver', NoObserver)
  window.matchMedia = (query: string) => ({
    matches: false,
    media: query,
    onchange: null,
    addListener: () => undefined,
    removeListener: () => undefined,
    addEventListener: () => undefined,
    removeEventListener: () => undefined,
    dispatchEvent: () => false,
  })
  window.scrollTo = () => undefined
  window.scrollBy = () => undefined
  HTMLCanvasElement.prototype.getContext = () => null
  Element.prototype.scrollIntoView = () => undefined
})
afterEach(async () => {
  cleanup()
  await vi.dynamicImportSettled() // a page that is still loading when its test file ends is broken for all later files
  await nextTurn() // requests that are under way still meet this test's mocks
  vi.advanceTimersByTime(20) // jsdom would draw no more frames if its next one were dropped with a test's fake timers
  clearToasts()
  server.resetHandlers()
  startedOperations.clear()
  localStorage.clear()
  sessionStorage.clear()
  const requests = [...unanswered]
  unanswered.clear()
  if (requests.length > 0) throw new Error(`No mock answers ${requests.join(', ')}. Declare it with answer().`)
})
afterAll(() => server.disable())
