/** All people of the portal. */
import type { ReactElement } from 'react'
import { api } from '../../api/client'
import type { PortalPerson } from '../../api/types'
import { PageHead } from '../../components/page'
import { TimeAgo } from '../../components/time'
import { PersonMenu } from './components/person-menu'
import { SearchedTable } from './components/searched-table'

export function PortalPeoplePage(): ReactElement {
  return (
    <>
      <PageHead title="People" lead="Everybody with an account. New people join by invitation or sign-up." />
      <SearchedTable<PortalPerson>
        what="people"
        columns={['Person', 'Organizations', 'Last sign-in']}
        load={(request) => api.get('/admin/people/', request)}
      >
        {(person) => (
          <tr key={person.id}>
            <td>
              <div className="row tight">
                <b className="break">{person.name || person.email}</b>
                {person.is_administrator && <span className="tag">administrator</span>}
                {!person.is_address_confirmed && <span className="tag">address not confirmed</span>}
                {person.has_sign_up_limits && <span className="tag">sign-up limits</span>}
                {!person.is_active && <span className="tag warn">disabled</span>}
              </div>
              {person.name && <div className="small dim break">{person.email}</div>}
            </td>
            <td data-l="Organizations">
              <span className="break">
                {person.organizations.map(({ name, role }) => `${name} (${role})`).join(', ') || 'None'}
              </span>
            </td>
            <td data-l="Last sign-in">
              {person.last_signed_in_at ? <TimeAgo at={person.last_signed_in_at} /> : 'Never in a browser'}
            </td>
            <td className="right">
              <PersonMenu person={person} />
            </td>
          </tr>
        )}
      </SearchedTable>
    </>
  )
}
