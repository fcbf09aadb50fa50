/** The install that waits in this browser tab for an organization's first cluster. */
export interface PendingInstall {
  package: string
  plan?: string
}

const keyOf = (org: string) => `pending-install:${org}`

export const pendingInstall = {
  get: (org: string): PendingInstall | null => JSON.parse(sessionStorage.getItem(keyOf(org)) ?? 'null'),
  set: (org: string, install: PendingInstall) => sessionStorage.setItem(keyOf(org), JSON.stringify(install)),
  clear: (org: string) => sessionStorage.removeItem(keyOf(org)),
}
