/** Requests the install with all that goes with it; returns its operation. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api, asProblem, newIdempotencyKey } from '../../../api/client'
import type { Values } from '../../../api/types'
import { toast } from '../../../components/toasts'
import { setPath } from '../../../lib/form/values'
import { referenceOf } from '../../../lib/packages'
import type { Offer } from '../rules/offers'
import { installTexts } from '../rules/texts'

/** The kind determines the source: a package for one service, a stack for several. */
export type InstallRequest = ({ package: string; hook_seconds?: number } | { stack: string; without?: string[] }) & {
  version: string
  plan: string
  name: string
  cluster: string
  namespace?: string
  use_app_domain?: boolean
  managed?: boolean
  values: Values
}

/** What goes with an install. Any of it needs the request's `namespace`. */
export interface Extras {
  /** The services to bind it to; the new ones among them are installed first. */
  offers: Offer[]
  /** The app that is bound to it, with the value that takes the binding. */
  app: { id: string; name: string; path: string } | null
  makesProject: boolean
}

interface Site {
  cluster: string
  namespace: string
}

/** The Secret of a service, which is known from the moment its install is requested; "" without that service. */
async function secretOf(org: string, site: Site, name: string): Promise<string> {
  const services = await api.get('/organizations/{org}/services/bindable/', { path: { org }, query: { ...site } })
  return services.find(({ service }) => service === name)?.secret ?? ''
}

/** Installs the offered service, unless an earlier attempt has. The operation of the app waits for it. */
async function secretOfOffer(org: string, site: Site, offer: Offer): Promise<string> {
  if ('secret' in offer) return offer.secret
  const known = await secretOf(org, site, offer.name)
  if (known) return known
  const body = { package: referenceOf(offer.card), name: offer.name, ...site }
  await api.post('/organizations/{org}/services/', { path: { org }, body, idempotencyKey: newIdempotencyKey() })
  return secretOf(org, site, offer.name)
}

async function bindApp(org: string, site: Site, name: string, app: NonNullable<Extras['app']>): Promise<void> {
  const values = setPath({}, app.path, await secretOf(org, site, name))
  await api.patch('/services/{id}/', { path: { id: app.id }, body: { values }, tag: undefined })
}

async function install(org: string, request: InstallRequest, extras: Extras, key: string) {
  const site = { cluster: request.cluster, namespace: request.namespace ?? '' }
  const { app, offers } = extras
  let { values } = request
  for (const offer of offers) values = setPath(values, offer.path, await secretOfOffer(org, site, offer))
  const operation = await ('stack' in request
    ? api.post('/organizations/{org}/stacks/', { path: { org }, body: request, idempotencyKey: key })
    : api.post('/organizations/{org}/services/', { path: { org }, body: { ...request, values }, idempotencyKey: key }))
  // The install is under way, so a refusal of the rest must not keep the user on the form.
  if (app)
    await bindApp(org, site, request.name, app).catch((error) =>
      toast(installTexts.notBound(app.name, asProblem(error).title)),
    )
  if (extras.makesProject)
    await api
      .post('/organizations/{org}/projects/', { path: { org }, body: { name: request.name, ...site } })
      .catch((error) => toast(installTexts.noProject(asProblem(error).title)))
  return operation
}

export function useInstall(org: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ request, extras, key }: { request: InstallRequest; extras: Extras; key: string }) =>
      install(org, request, extras, key),
    onSuccess: () => {
      for (const part of ['services', 'stacks', 'overview', 'operations', 'projects'])
        void queryClient.invalidateQueries({ queryKey: ['org', org, part] })
    },
    onSettled: () => void queryClient.invalidateQueries({ queryKey: ['bindable', org] }),
  })
}
