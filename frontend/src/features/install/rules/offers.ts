/** The services that a new app is offered: those beside it, and new ones for what its source needs. */
import type { Bindable, PackageCard, Values } from '../../../api/types'
import type { FormField } from '../../../lib/form/fields'
import { getPath } from '../../../lib/form/values'

export type Offer = {
  /** The path of the value that takes the binding. */
  path: string
  /** The name of the service. */
  name: string
  title: string
  isDefault: boolean
} & ({ secret: string } | { card: PackageCard })

export interface Surroundings {
  /** The new app's name, package and values. */
  name: string
  package: string
  values: Values
  /** The services of its namespace. */
  neighbours: Bindable[]
  isInEnvironment: boolean
  /** The paths of the bindings that its source needs. */
  needs: string[]
  /** The packages that can be added, the most wanted first. */
  cards: PackageCard[]
}

/** Neither one of several candidates nor another app of the same kind is bound by default: that would be a guess. */
export function offersOf(fields: FormField[], around: Surroundings): Offer[] {
  return fields.flatMap(({ path, form: { accepts } }): Offer[] => {
    const isNeeded = around.needs.includes(path)
    if (!accepts || getPath(around.values, path) || !(isNeeded || around.isInEnvironment)) return []
    const found = around.neighbours.filter(({ type }) => type === accepts)
    if (found.length > 0 || !isNeeded)
      return found.map(({ service, title, secret, package: of }) => ({
        path,
        name: service,
        title,
        secret,
        isDefault: found.length === 1 && of !== around.package,
      }))
    const card = around.cards.find((each) => each.binding_type === accepts)
    const name = `${around.name}-${path.replace(/.*\./, '').toLowerCase()}`
    return card ? [{ path, name, title: card.title, card, isDefault: true }] : []
  })
}

/** Tells the offers of one path apart; that of a new service does not change with the app's name. */
export const keyOfOffer = (offer: Offer): string => ('secret' in offer ? offer.secret : 'new')

/** `choices` has, by path, the key of the offer that the user has checked, or "" for none. */
export const isTaken = (offer: Offer, choices: Record<string, string>): boolean =>
  offer.path in choices ? choices[offer.path] === keyOfOffer(offer) : offer.isDefault
