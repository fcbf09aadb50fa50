/** Waits for the end of an operation that a component shows inline. */
import { api } from '../api/client'
import type { Operation } from '../api/types'
import { isFinal } from './operations'

const pause = 600

/** Polls until the operation has finished. If the portal is briefly unreachable, the caller retries. */
export async function operationEnd(operation: Operation): Promise<Operation> {
  let found = operation
  while (!isFinal(found.state)) {
    await new Promise((resolve) => setTimeout(resolve, pause))
    found = await api.get('/operations/{id}/', { path: { id: operation.id } })
  }
  return found
}
