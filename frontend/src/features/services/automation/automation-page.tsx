/** What the portal does for a service by itself, and what it has done. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { PauseText } from '../../../components/automation-switch'
import { QueryView } from '../../../components/states'
import { automationQuery } from '../api/policies'
import { UpdatesCard } from '../components/updates-card'
import { useService } from '../use-service'
import { ActionsCard } from './actions-card'
import { diskForm } from './disk-form'
import { healingForm } from './healing-form'
import { loadForm } from './load-form'
import { PolicyCard } from './policy-card'
import { RepairsCard } from './repairs-card'
import { scheduleForm } from './schedule-form'

const forms = [loadForm, scheduleForm, diskForm, healingForm]

export function AutomationPage(): ReactElement {
  const { service, org } = useService()
  const query = useQuery(automationQuery(service.id))
  return (
    <>
      <QueryView query={query} what="the policies">
        {(automation) => (
          <>
            {automation.pause && (
              <div className="note" role="status">
                <p className="grow break">
                  <PauseText pause={automation.pause} /> Continue them in the {automation.pause.scope}’s settings.
                </p>
              </div>
            )}
            {forms.map((form) => (
              <PolicyCard key={form.kind} form={form} automation={automation} />
            ))}
          </>
        )}
      </QueryView>
      <RepairsCard />
      <UpdatesCard service={service} org={org} />
      {query.data && <ActionsCard automation={query.data} />}
    </>
  )
}
