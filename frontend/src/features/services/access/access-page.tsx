/** Access: the users of a service, their rotation, and its databases, topics, buckets or keyspaces. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { Empty, QueryView } from '../../../components/states'
import { automationQuery } from '../api/policies'
import { reportsQuery } from '../api/reports'
import { usersQuery } from '../api/users'
import { type PolicyForm, SpecNumber } from '../automation/form-parts'
import { PolicyCard } from '../automation/policy-card'
import { useService } from '../use-service'
import { DatabasesCard } from './databases-card'
import { TopicsCard } from './topics-card'
import { UsersCard } from './users-card'

const rotationForm: PolicyForm = {
  kind: 'rotation',
  title: 'Password rotation',
  purpose: 'Rotate the passwords of bound services regularly. They restart without a failed request.',
  add: 'Add a password rotation',
  initial: () => ({ days: 30 }),
  Fields: (props) => (
    <SpecNumber {...props} name="days" label="Days" help="Other clients that share such a user lose their access." />
  ),
}

export function AccessPage(): ReactElement {
  const { service } = useService()
  const query = useQuery(usersQuery(service.id))
  const databases = useQuery(reportsQuery(service.id)).data?.results.find(({ name }) => name === 'databases')
  const automation = useQuery(automationQuery(service.id)).data
  return (
    <QueryView
      query={query}
      what="the users"
      isEmpty={() => !service.has_access}
      empty={<Empty title="No users or databases">{query.data?.refusal}</Empty>}
    >
      {(users) => (
        <>
          {users.results.length > 0 && <UsersCard users={users} />}
          {users.has_topics && <TopicsCard />}
          {databases && !users.has_topics && (
            <DatabasesCard
              title={databases.title}
              declared={users.databases}
              main={users.refusal ? undefined : users.databases[0]}
            />
          )}
          {automation && <PolicyCard form={rotationForm} automation={automation} />}
        </>
      )}
    </QueryView>
  )
}
