/** Advanced: the user's values, the effective values, the form to change them, and the export. */
import { useQuery } from '@tanstack/react-query'
import { lazy, type ReactElement, Suspense } from 'react'
import { Button, ButtonLink } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { Icon } from '../../../components/icon'
import { QueryView, SkeletonCard } from '../../../components/states'
import type { Schema } from '../../../lib/form/fields'
import { redactMasks } from '../../../lib/form/masks'
import { toYaml } from '../../../lib/form/yaml'
import { serviceValuesQuery } from '../../../lib/service-values'
import { isNotInstalled } from '../../../lib/services'
import { useMayChange } from '../../../lib/session'
import { customValues } from '../rules/custom-values'
import { useDialog } from '../use-dialog'
import { useService } from '../use-service'
import { ClusterValuesCard } from './cluster-values-card'

/** The form is large, so it is lazy-loaded. */
const ChangeForm = lazy(() => import('../components/change-form').then((module) => ({ default: module.ChangeForm })))

export function ConfigurationPage(): ReactElement {
  const { service, org } = useService()
  const { id } = service
  const { opened, open, close } = useDialog()
  const mayChange = useMayChange()
  const query = useQuery(serviceValuesQuery(id))
  const isChanging = opened.do === 'change' && mayChange && service.state === 'present'
  return (
    <>
      <QueryView query={query} what="the values" skeleton={<SkeletonCard lines={8} />}>
        {(values) => {
          if (isChanging)
            return (
              <Suspense fallback={<SkeletonCard lines={8} />}>
                <ChangeForm service={service} now={values} org={org} onCancel={close} />
              </Suspense>
            )
          const own = toYaml(redactMasks(customValues(values.values, values.schema as Schema)))
          return (
            <>
              <section className="card" aria-labelledby="own">
                <header>
                  <h2 id="own">Custom values</h2>
                  <span className="faint small">
                    what differs from {service.package.title} {values.version}
                    {values.plan ? ` with the ${values.plan} plan` : ''}
                  </span>
                  {service.state === 'present' &&
                    (mayChange ? (
                      <span className="end">
                        <ButtonLink
                          small
                          to="/o/$org/services/$id/settings/configuration"
                          params={{ org, id }}
                          search={{ do: 'change' }}
                        >
                          <Icon name="edit" />
                          Change
                        </ButtonLink>
                      </span>
                    ) : (
                      <span className="end">
                        <Button small disabled aria-describedby="who-may">
                          Change
                        </Button>
                        <span id="who-may" className="small dim">
                          {' '}
                          For owners and members
                        </span>
                      </span>
                    ))}
                </header>
                <div className="pad">
                  {own === '' ? (
                    <p className="dim">None. The service uses the defaults of its plan.</p>
                  ) : (
                    <CodeBlock text={own} label="your values" />
                  )}
                </div>
              </section>
              <ClusterValuesCard service={service} org={org} values={values} />
              <details className="card">
                <summary className="pad">
                  <Icon name="right" className="chev" />
                  <h2>Everything</h2>
                  <span className="faint small">defaults, cluster, plan and custom values; secrets are masked</span>
                </summary>
                <div className="pad" style={{ paddingTop: 0 }}>
                  <CodeBlock text={values.merged_yaml} label="all values" />
                </div>
              </details>
            </>
          )
        }}
      </QueryView>
      {!isChanging && service.state === 'present' && !isNotInstalled(service) && (
        <section className="card" aria-labelledby="export">
          <header>
            <h2 id="export">Export</h2>
            <Button small className="end" onClick={() => open({ do: 'export' })}>
              Export
            </Button>
          </header>
          <p className="pad dim">
            The running release as a file for Helm, Argo CD, Flux or Terraform, without secrets.
          </p>
        </section>
      )}
    </>
  )
}
