/** The fragment of a page's URL. */
import { useLocation } from '@tanstack/react-router'
import { useState } from 'react'

/** It keeps its value while the next page loads, when the location has already changed. */
export function useFragment(path: string): string {
  const { pathname, hash } = useLocation()
  const [fragment, setFragment] = useState(hash)
  if (pathname === path && hash !== fragment) setFragment(hash)
  return fragment
}
