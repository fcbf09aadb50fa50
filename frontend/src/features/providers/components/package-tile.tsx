/** The tile of one of a provider's packages. */
import type { ReactElement } from 'react'
import { apiUrl } from '../../../api/client'
import type { ProviderPackage } from '../../../api/types'
import { Tile } from '../../../components/tile'

export function PackageTile({ provider, entry }: { provider: string; entry: ProviderPackage }): ReactElement {
  return (
    <Tile
      iconUrl={apiUrl('/providers/{provider}/packages/{name}/icon/', { path: { provider, name: entry.package.name } })}
    />
  )
}
