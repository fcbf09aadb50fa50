/** The people of the organization, and its pending invitations. */
import { useNavigate } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { useOrg } from '../../lib/session'
import { InvitedCard } from './components/invited-card'
import { PeopleCard } from './components/people-card'

export function PeoplePage(): ReactElement {
  const org = useOrg()
  const navigate = useNavigate()
  return (
    <>
      <PeopleCard org={org} onLeft={() => void navigate({ to: '/organizations' })} />
      <InvitedCard org={org} />
    </>
  )
}
