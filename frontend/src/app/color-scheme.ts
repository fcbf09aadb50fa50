/** Light or dark theme: follows the system until the user chooses one. */
import { useComputedColorScheme, useMantineColorScheme } from '@mantine/core'

export interface ColorScheme {
  scheme: 'light' | 'dark'
  choose: (scheme: 'light' | 'dark' | 'auto') => void
  toggle: () => void
}

export function useColorScheme(): ColorScheme {
  const { setColorScheme } = useMantineColorScheme()
  const scheme = useComputedColorScheme('light')
  return { scheme, choose: setColorScheme, toggle: () => setColorScheme(scheme === 'dark' ? 'light' : 'dark') }
}
