/** Deleting the organization. */
import { useNavigate } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { Button } from '../../../components/button'
import { DeleteOrganizationDialog } from '../../../components/delete-organization'

export function DeleteCard({ org }: { org: string }): ReactElement {
  const navigate = useNavigate()
  const [isAsking, setAsking] = useState(false)
  return (
    <section className="card" aria-labelledby="danger-head">
      <header>
        <h2 id="danger-head">Danger zone</h2>
      </header>
      <div className="pad stack">
        <p className="dim">An organization can be deleted once it has no services, clusters or repositories.</p>
        <div>
          <Button variant="danger" onClick={() => setAsking(true)}>
            Delete organization
          </Button>
        </div>
      </div>
      {isAsking && (
        <DeleteOrganizationDialog
          org={org}
          route="/organizations/{org}/"
          onClose={() => setAsking(false)}
          onDeleted={() => navigate({ to: '/organizations' })}
        />
      )}
    </section>
  )
}
