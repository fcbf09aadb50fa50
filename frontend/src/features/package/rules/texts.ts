/** The sentences of the package page. */
import { count } from '../../../lib/format'

export const packageTexts = {
  notChecked: 'Not checked yet:',
  optional: 'may be left out',
  stackOf: (members: number) => `Stack of ${count(members, 'service')}`,
  members: 'What it installs',
  orNewer: (version: string) => `${version} or newer`,
  storage: 'Storage',
  storageClass: 'a storage class',
  rights: 'Rights',
  oneNamespace: 'one namespace',
  fits: 'fits',
  needs: 'What it needs',
}
