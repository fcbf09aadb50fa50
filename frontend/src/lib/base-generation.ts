/** The state of a service that a dialog's change goes by: the one that was there when it opened. */
import { useState } from 'react'

/** Gives that generation, and how to go by a newer one once its changes were shown. */
export function useBaseGeneration(opened: boolean, generation: number): [number, (generation: number) => void] {
  const [seen, setSeen] = useState(generation)
  const [wasOpened, setWasOpened] = useState(opened)
  if (opened !== wasOpened) {
    setWasOpened(opened)
    if (opened) setSeen(generation)
  }
  return [seen, setSeen]
}
