/** UI strings for the package page. */
import { count } from '../../../lib/format'

export const packageTexts = {
  notChecked: 'Not checked yet:',
  optional: 'optional',
  stackOf: (members: number) => `Stack of ${count(members, 'service')}`,
  license: (name: string) => `Licence: ${name}`,
  members: 'What it installs',
  orNewer: (version: string) => `${version} or newer`,
  storage: 'Storage',
  storageClass: 'a storage class',
  permissions: 'Permissions',
  oneNamespace: 'one namespace',
  fits: 'fits',
  needs: 'Requirements',
}
