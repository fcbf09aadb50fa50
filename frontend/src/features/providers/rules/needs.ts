/** What needs a provider: customers who wait, versions that fail, and listings that were declined. */
import type { Incident, ManagedService, ProviderPackage, VerdictName } from '../../../api/types'
import { providerTexts } from './texts'

export interface Need {
  verdict: VerdictName
  text: string
  page: 'support' | 'customers' | 'packages'
}

/** The unhealthy services that already have a row: that of an incident, or that of causes on the customer's side. */
export function listedServices(services: ManagedService[], incidents: Incident[]): ManagedService[] {
  const hasIncident = (service: ManagedService) =>
    incidents.some(
      ({ package: name, version, failing_services }) =>
        name === service.package && version === service.version && failing_services > 0,
    )
  return services
    .filter(({ verdict }) => verdict === 'failed' || verdict === 'degraded')
    .filter((service) => service.is_on_customer_side || hasIncident(service))
}

/** A version is left out if all its unhealthy installs are among `listed`. */
export function needsOf(packages: ProviderPackage[], unanswered: number, listed: ManagedService[]): Need[] {
  const support: Need = { verdict: 'degraded', text: providerTexts.unanswered(unanswered), page: 'support' }
  const failing = packages.flatMap(({ package: { name, title }, versions }) =>
    versions.flatMap(({ version, installs, health: { failed = 0, degraded = 0 } }): Need[] => {
      const text = providerTexts.unhealthy(`${title} ${version}`, failed + degraded, installs)
      const known = listed.filter((service) => service.package === name && service.version === version)
      return failed + degraded > known.length
        ? [{ verdict: failed > 0 ? 'failed' : 'degraded', text, page: 'customers' }]
        : []
    }),
  )
  const declined = packages
    .filter(({ listing, message }) => listing !== 'public' && listing !== 'requested' && message)
    .map(({ package: { title }, message = '' }): Need => {
      return { verdict: 'degraded', text: `${title} is ${providerTexts.notListed(message)}`, page: 'packages' }
    })
  return [...(unanswered > 0 ? [support] : []), ...failing, ...declined]
}
