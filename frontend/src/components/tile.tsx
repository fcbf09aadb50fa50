/** A package's icon, or a box if that cannot be loaded. */
import './tile.css'
import { type ReactElement, useState } from 'react'
import { Icon } from './icon'

export function Tile({ iconUrl, size }: { iconUrl?: string; size?: 'sm' | 'lg' }): ReactElement {
  const [broken, setBroken] = useState<string>()
  const isShown = iconUrl && iconUrl !== broken
  return (
    <span className={`mono-tile ${isShown ? 'icon' : 'c-compute'} ${size ?? ''}`} aria-hidden="true">
      {isShown ? <img src={iconUrl} alt="" onError={() => setBroken(iconUrl)} /> : <Icon name="box" />}
    </span>
  )
}
