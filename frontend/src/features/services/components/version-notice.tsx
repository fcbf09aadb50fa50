/** The provider's notice when a service's version should no longer be used. */
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { ButtonLink } from '../../../components/button'

const texts = {
  withdrawn: 'was withdrawn by its provider',
  deprecated: 'is deprecated',
}

export function VersionNotice({ service, org }: { service: Service; org: string }): ReactElement | null {
  const state = service.version_state
  if (service.state !== 'present' || (state !== 'withdrawn' && state !== 'deprecated')) return null
  return (
    <section className={`note v-${state === 'withdrawn' ? 'failed' : 'suspended'}`} aria-label="About this version">
      <div className="grow">
        <p>
          <b>
            {service.package.title} package {service.version} {texts[state]}
          </b>
        </p>
        <p className="dim break">
          {service.version_reason} {service.successor ? `Use ${service.successor}.` : 'Choose another version.'} The
          service keeps running until you change it.
        </p>
      </div>
      <ButtonLink
        small
        to="/o/$org/services/$id/settings/configuration"
        params={{ org, id: service.id }}
        search={{ do: 'change' as const }}
      >
        Choose a version
      </ButtonLink>
    </section>
  )
}
