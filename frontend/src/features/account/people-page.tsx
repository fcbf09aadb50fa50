/** The people of the organization, and its pending invitations. */
import { useQueryClient } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { sessionQuery, useOrg } from '../../lib/session'
import { InvitedCard } from './components/invited-card'
import { PeopleCard } from './components/people-card'

export function PeoplePage(): ReactElement {
  const org = useOrg()
  const navigate = useNavigate()
  const queryClient = useQueryClient()
  const leave = async () => {
    await navigate({ to: '/organizations' })
    await queryClient.invalidateQueries({ queryKey: sessionQuery.queryKey })
  }
  return (
    <>
      <PeopleCard org={org} onLeft={() => void leave()} />
      <InvitedCard org={org} />
    </>
  )
}
