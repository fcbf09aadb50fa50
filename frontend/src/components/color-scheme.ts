/** Light or dark theme: follows the system until the user chooses one. */
import { useComputedColorScheme, useMantineColorScheme } from '@mantine/core'

export interface ColorScheme {
  scheme: 'light' | 'dark'
  chosen: 'light' | 'dark' | 'auto'
  choose: (scheme: 'light' | 'dark' | 'auto') => void
}

export function useColorScheme(): ColorScheme {
  const { colorScheme, setColorScheme } = useMantineColorScheme()
  const scheme = useComputedColorScheme('light')
  return { scheme, chosen: colorScheme, choose: setColorScheme }
}
