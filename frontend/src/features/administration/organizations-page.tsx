/** All organizations of the portal, without their contents. */
import { useMutation } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useState } from 'react'
import { api } from '../../api/client'
import type { PortalOrganization } from '../../api/types'
import { Button } from '../../components/button'
import { DeleteOrganizationDialog } from '../../components/delete-organization'
import { Dialog, FormFooter } from '../../components/dialog'
import { Field } from '../../components/field'
import { FormProblem, fieldErrors } from '../../components/form-problem'
import { PageHead } from '../../components/page'
import { Moment } from '../../components/time'
import { useRefreshAdministration } from './api/refresh'
import { SearchedTable } from './components/searched-table'

function AppointOwner({ org, onClose }: { org: string; onClose: () => void }): ReactElement {
  const appoint = useMutation({
    mutationFn: (email: string) => api.post('/admin/organizations/{org}/owner/', { path: { org }, body: { email } }),
    onSuccess: useRefreshAdministration(),
  })
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    appoint.mutate(String(new FormData(event.currentTarget).get('email')), { onSuccess: onClose })
  }
  return (
    <Dialog title={`Appoint an owner of ${org}`} opened onClose={onClose} size="32rem">
      <form className="stack" onSubmit={submit}>
        <Field
          label="Email"
          name="email"
          type="email"
          required
          help="An existing account. It gets full access to the organization."
          errors={fieldErrors(appoint.error).email}
        />
        <FormProblem error={appoint.error} fields={['email']} />
        <FormFooter busy={appoint.isPending} onCancel={onClose}>
          Appoint
        </FormFooter>
      </form>
    </Dialog>
  )
}

export function PortalOrganizationsPage(): ReactElement {
  const refresh = useRefreshAdministration()
  const [appointing, setAppointing] = useState('')
  const [deleting, setDeleting] = useState('')
  return (
    <>
      <PageHead title="Organizations" lead="Only an organization's members see its clusters and services." />
      <SearchedTable<PortalOrganization>
        what="organizations"
        columns={['Organization', 'Owners', 'Members', 'Created']}
        load={(request) => api.get('/admin/organizations/', request)}
      >
        {({ slug, name, owners, member_count, created_at, has_sign_up_limits }) => (
          <tr key={slug}>
            <td>
              <b className="break">{name}</b>
              <div className="small dim break">{slug}</div>
              {has_sign_up_limits && <span className="tag">sign-up limits</span>}
            </td>
            <td data-l="Owners">
              {owners.length > 0 ? (
                <span className="break">{owners.join(', ')}</span>
              ) : (
                <span className="tag warn">no active owner</span>
              )}
            </td>
            <td data-l="Members">{member_count}</td>
            <td data-l="Created">
              <Moment at={created_at} />
            </td>
            <td className="right">
              <span className="row end-row">
                {owners.length === 0 && (
                  <Button small aria-label={`Appoint an owner of ${slug}`} onClick={() => setAppointing(slug)}>
                    Appoint an owner
                  </Button>
                )}
                <Button small variant="danger" aria-label={`Delete ${slug}`} onClick={() => setDeleting(slug)}>
                  Delete
                </Button>
              </span>
            </td>
          </tr>
        )}
      </SearchedTable>
      {appointing && <AppointOwner org={appointing} onClose={() => setAppointing('')} />}
      {deleting && (
        <DeleteOrganizationDialog
          org={deleting}
          route="/admin/organizations/{org}/"
          onClose={() => setDeleting('')}
          onDeleted={refresh}
        />
      )}
    </>
  )
}
