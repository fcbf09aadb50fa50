/** The people of the organization, and its pending invitations. */
import { useQueryClient } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { PageHead } from '../../components/page'
import { sessionQuery, useMe, useOrg, useRole } from '../../lib/session'
import { ConsolesCard } from './components/consoles-card'
import { InvitedCard } from './components/invited-card'
import { PeopleCard } from './components/people-card'

export function PeoplePage(): ReactElement {
  const org = useOrg()
  const role = useRole()
  const name = useMe().organizations.find((each) => each.slug === org)?.name ?? org
  const navigate = useNavigate()
  const queryClient = useQueryClient()
  const leave = async () => {
    await navigate({ to: '/organizations' })
    await queryClient.invalidateQueries({ queryKey: sessionQuery.queryKey })
  }
  return (
    <>
      <PageHead title="People" lead={role ? `The people in ${name}. You are ${role}.` : undefined} />
      <PeopleCard org={org} onLeft={() => void leave()} />
      <InvitedCard org={org} />
      <ConsolesCard org={org} />
    </>
  )
}
