/** What needs a provider: customers who wait, versions that fail, and listings that were declined. */
import type { ProviderPackage, VerdictName } from '../../../api/types'
import { providerTexts } from './texts'

export interface Need {
  verdict: VerdictName
  text: string
  page: 'support' | 'installs' | 'packages'
}

export function needsOf(packages: ProviderPackage[], unanswered: number): Need[] {
  const support: Need = { verdict: 'degraded', text: providerTexts.unanswered(unanswered), page: 'support' }
  const failing = packages.flatMap(({ package: { title }, versions }) =>
    versions.flatMap(({ version, installs, health: { failed = 0, degraded = 0 } }): Need[] => {
      const text = providerTexts.unhealthy(`${title} ${version}`, failed + degraded, installs)
      return failed + degraded > 0 ? [{ verdict: failed > 0 ? 'failed' : 'degraded', text, page: 'installs' }] : []
    }),
  )
  const declined = packages
    .filter(({ listing, message }) => listing !== 'public' && listing !== 'requested' && message)
    .map(({ package: { title }, message = '' }): Need => {
      return { verdict: 'degraded', text: `${title} is ${providerTexts.notListed(message)}`, page: 'packages' }
    })
  return [...(unanswered > 0 ? [support] : []), ...failing, ...declined]
}
