/** The policies of some kinds, in the section of the settings that they belong to. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement, ReactNode } from 'react'
import { PauseText } from '../../../components/automation-switch'
import { QueryView } from '../../../components/states'
import { automationQuery } from '../api/policies'
import { useService } from '../use-service'
import { ActionsCard } from './actions-card'
import type { PolicyForm } from './form-parts'
import { PolicyCard } from './policy-card'

/** `children` come between the policies and what all of the service's policies have done. */
export function Policies({ forms, children }: { forms: PolicyForm[]; children?: ReactNode }): ReactElement {
  const query = useQuery(automationQuery(useService().service.id))
  return (
    <>
      <QueryView query={query} what="the policies">
        {(automation) => (
          <>
            {automation.pause && (
              <div className="note" role="status">
                <p className="grow break">
                  <PauseText pause={automation.pause} /> Resume them in the {automation.pause.scope}’s settings.
                </p>
              </div>
            )}
            {forms.map((form) => (
              <PolicyCard key={form.kind} form={form} automation={automation} />
            ))}
          </>
        )}
      </QueryView>
      {children}
      {query.data && <ActionsCard automation={query.data} />}
    </>
  )
}
