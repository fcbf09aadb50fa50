/** Where a package is being chosen for. The catalogue and the package's page pass it on to the install form. */
export interface Destination {
  cluster?: string
  /** The ID of a project's environment. */
  environment?: string
  /** The ID of the app that the new service is for. */
  bind?: string
}

export const destinationKeys = ['cluster', 'environment', 'bind'] as const

/** The destination among a page's search parameters. */
export const destinationOf = (search: { [key in keyof Destination]?: unknown }): Destination =>
  Object.fromEntries(
    destinationKeys.flatMap((key) => (typeof search[key] === 'string' && search[key] ? [[key, search[key]]] : [])),
  )
