/** Account → Security, which two features share. */
import type { ReactElement } from 'react'
import { PasswordCard } from '../features/account/components/password-card'
import { SecurityCards } from '../features/auth/security-cards'

export function SecurityPage(): ReactElement {
  return <SecurityCards password={<PasswordCard />} />
}
