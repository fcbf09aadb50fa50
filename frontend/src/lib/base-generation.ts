/** The service generation that a dialog's change is based on: the one current when it opened. */
import { useState } from 'react'

/** Returns that generation, and a function to rebase on a newer one once its changes were shown. */
export function useBaseGeneration(opened: boolean, generation: number): [number, (generation: number) => void] {
  const [seen, setSeen] = useState(generation)
  const [wasOpened, setWasOpened] = useState(opened)
  if (opened !== wasOpened) {
    setWasOpened(opened)
    if (opened) setSeen(generation)
  }
  return [seen, setSeen]
}
